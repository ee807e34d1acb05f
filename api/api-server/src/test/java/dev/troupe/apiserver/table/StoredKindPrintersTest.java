package dev.troupe.apiserver.table;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.troupe.api.Kinds;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** The rows of kinds whose tables need little code. */
final class StoredKindPrintersTest {
    private static final Instant NOW = Instant.parse("2026-01-01T01:00:00Z");
    private static final String MADE = "metadata: {name: x, creationTimestamp: \"2026-01-01T00:00:00Z\"%s}\n";

    private static String row(String resource, String yaml) throws Exception {
        TablePrinter printer = new TablePrinters().of(Kinds.builtIn().get(resource), "v1");
        ArrayNode cells = printer.cells(new YAMLMapper().readTree(yaml), NOW);
        assertThat(cells).hasSameSizeAs(printer.columns());
        return cells.toString();
    }

    @Test
    void definitions() throws Exception {
        assertThat(row("customresourcedefinitions.apiextensions.k8s.io", MADE.formatted("") + """
            spec:
              group: example.com
              scope: Namespaced
              names: {kind: Widget, shortNames: [w, wi]}
              versions: [{name: v2, served: true}, {name: v1, served: true, storage: true}, {name: v0}]
            status: {conditions: [{type: Established, status: "True"}]}
            """))
                .isEqualTo("""
            ["x","Namespaced","v1(storage),v2","2026-01-01T00:00:00Z","example.com","Widget","w,wi",true]""");
    }

    @Test
    void storage() throws Exception {
        String isDefault = ", annotations: {storageclass.kubernetes.io/is-default-class: \"true\"}";
        assertThat(row("storageclasses.storage.k8s.io", MADE.formatted(isDefault) + "provisioner: p"))
                .isEqualTo("[\"x (default)\",\"p\",\"Delete\",\"Immediate\",false,\"60m\"]");
        assertThat(row("csidrivers.storage.k8s.io", MADE.formatted("") + """
            spec: {attachRequired: false, tokenRequests: [{audience: a}, {audience: b}], volumeLifecycleModes: [Persistent]}
            """))
                .isEqualTo("[\"x\",false,false,false,\"a,b\",false,\"Persistent\",\"60m\"]");
        assertThat(row("csistoragecapacities.storage.k8s.io", MADE.formatted("") + "storageClassName: fast"))
                .isEqualTo("[\"x\",\"fast\",\"<unset>\"]");
        assertThat(row(
                        "volumeattachments.storage.k8s.io",
                        MADE.formatted("") + "spec: {attacher: a, nodeName: n, source: {persistentVolumeName: pv}}"))
                .isEqualTo("[\"x\",\"a\",\"pv\",\"n\",false,\"60m\"]");
    }

    @Test
    void flowControl() throws Exception {
        assertThat(row("flowschemas.flowcontrol.apiserver.k8s.io", MADE.formatted("") + """
            spec: {matchingPrecedence: 10, priorityLevelConfiguration: {name: low}}
            status: {conditions: [{type: Dangling, status: "True"}]}
            """))
                .isEqualTo("[\"x\",\"low\",10,\"<none>\",\"60m\",\"True\"]");
        assertThat(row("prioritylevelconfigurations.flowcontrol.apiserver.k8s.io", MADE.formatted("") + """
            spec: {type: Limited, limited: {nominalConcurrencyShares: 5, limitResponse: {type: Reject}}}
            """))
                .isEqualTo("[\"x\",\"Limited\",5,\"<none>\",\"<none>\",\"<none>\",\"60m\"]");
    }

    @Test
    void admission() throws Exception {
        String group = ".admissionregistration.k8s.io";
        assertThat(row("mutatingwebhookconfigurations" + group, MADE.formatted("") + "webhooks: [{}, {}]"))
                .isEqualTo("[\"x\",2,\"60m\"]");
        assertThat(row("validatingadmissionpolicies" + group, MADE.formatted("") + "spec: {validations: [{}]}"))
                .isEqualTo("[\"x\",1,\"<unset>\",\"60m\"]");
        assertThat(row(
                        "mutatingadmissionpolicies" + group,
                        MADE.formatted("") + "spec: {mutations: [{}], paramKind: {apiVersion: v1, kind: ConfigMap}}"))
                .isEqualTo("[\"x\",1,\"v1/ConfigMap\",\"60m\"]");
        assertThat(row(
                        "validatingadmissionpolicybindings" + group,
                        MADE.formatted("") + "spec: {policyName: p, paramRef: {name: a}}"))
                .isEqualTo("[\"x\",\"p\",\"*/a\",\"60m\"]");
        assertThat(row("mutatingadmissionpolicybindings" + group, MADE.formatted("") + "spec: {policyName: p}"))
                .isEqualTo("[\"x\",\"p\",\"<unset>\",\"60m\"]");
    }

    @Test
    void others() throws Exception {
        String owner = ", ownerReferences: [{controller: true, apiVersion: apps/v1, kind: StatefulSet, name: web}]";
        assertThat(row("controllerrevisions.apps", MADE.formatted(owner) + "revision: 3"))
                .isEqualTo("[\"x\",\"statefulset.apps/web\",3,\"60m\"]");
        assertThat(row("resourceclaims.resource.k8s.io", MADE.formatted(""))).isEqualTo("[\"x\",\"pending\",\"60m\"]");
        assertThat(row(
                        "resourceclaims.resource.k8s.io",
                        MADE.formatted("") + "status: {allocation: {devices: {}}, reservedFor: [{name: a}]}"))
                .isEqualTo("[\"x\",\"allocated,reserved\",\"60m\"]");
        assertThat(row("priorityclasses.scheduling.k8s.io", MADE.formatted("") + "value: 7\npreemptionPolicy: Never"))
                .isEqualTo("[\"x\",7,false,\"60m\",\"Never\"]");
    }

    @Test
    void access() throws Exception {
        assertThat(row("clusterroles.rbac.authorization.k8s.io", MADE.formatted("")))
                .isEqualTo("[\"x\",\"2026-01-01T00:00:00Z\"]");
        assertThat(row("rolebindings.rbac.authorization.k8s.io", MADE.formatted("") + """
            roleRef: {kind: Role, name: reader}
            subjects: [{kind: User, name: a}, {kind: User, name: b}, {kind: ServiceAccount, namespace: n, name: s}]
            """))
                .isEqualTo("[\"x\",\"Role/reader\",\"60m\",\"a, b\",\"\",\"n/s\"]");
        assertThat(row("certificatesigningrequests.certificates.k8s.io", MADE.formatted("") + """
            spec: {signerName: example.com/s, username: alice, expirationSeconds: 86400}
            status: {conditions: [{type: Approved, status: "True"}], certificate: QQ==}
            """))
                .isEqualTo("[\"x\",\"60m\",\"example.com/s\",\"alice\",\"24h\",\"Approved,Issued\"]");
        assertThat(row("certificatesigningrequests.certificates.k8s.io", MADE.formatted("")))
                .endsWith("\"<none>\",\"Pending\"]");
    }
}
