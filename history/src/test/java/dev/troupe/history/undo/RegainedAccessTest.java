package dev.troupe.history.undo;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.undoplanner.plan.Action;
import dev.troupe.undoplanner.plan.Hazards;
import dev.troupe.undoplanner.plan.ObjectVersion;
import dev.troupe.undoplanner.plan.Step;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RegainedAccessTest {
    private static ObjectNode object(String fields) throws IOException {
        return (ObjectNode) new YAMLMapper().readTree('{' + fields + '}');
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', emptyValue = "", textBlock = """
        CREATE | rolebindings.rbac.authorization.k8s.io | '' | roleRef: {kind: Role, name: r}, subjects: [{kind: User, name: a}] | Role r for User a
        UPDATE | rolebindings.rbac.authorization.k8s.io | subjects: [{name: a}] | subjects: [{name: a}, {kind: Group, name: b}] | for Group b
        UPDATE | rolebindings.rbac.authorization.k8s.io | subjects: [{name: a}, {name: b}] | subjects: [{name: a}] | ''
        DELETE | rolebindings.rbac.authorization.k8s.io | subjects: [{name: a}] | '' | ''
        UPDATE | roles.rbac.authorization.k8s.io | rules: [{verbs: [get], nonResourceURLs: [/a]}] | rules: [{verbs: [get, put], nonResourceURLs: [/a]}] | may do more
        UPDATE | roles.rbac.authorization.k8s.io | rules: [{verbs: [get, put], nonResourceURLs: [/a]}] | rules: [{verbs: [get], nonResourceURLs: [/a]}] | ''
        UPDATE | clusterroles.rbac.authorization.k8s.io | '' | metadata: {labels: {x/aggregate-to-edit: y}} | other roles
        CREATE | serviceaccounts | '' | kind: ServiceAccount | new tokens
        CREATE | secrets | '' | type: kubernetes.io/service-account-token | valid again
        UPDATE | secrets | data: {p: new} | data: {p: old} | was replaced
        UPDATE | secrets | data: {p: new} | data: {p: old}, type: helm.sh/release.v1 | ''
        UPDATE | namespaces | metadata: {labels: {pod-security.kubernetes.io/enforce: baseline}} | kind: Namespace | more privileges
        UPDATE | namespaces | kind: Namespace | metadata: {labels: {pod-security.kubernetes.io/enforce: baseline}} | ''
        DELETE | networkpolicies.networking.k8s.io | spec: {podSelector: {}} | '' | connections
        CREATE | networkpolicies.networking.k8s.io | '' | spec: {podSelector: {}} | ''
        CREATE | networkpolicies.networking.k8s.io | '' | spec: {ingress: [{}]} | connections
        DELETE | validatingadmissionpolicybindings.admissionregistration.k8s.io | spec: {policyName: p} | '' | may pass
        CREATE | validatingadmissionpolicybindings.admissionregistration.k8s.io | '' | spec: {policyName: p} | ''
        """)
    void marksAStepOnlyIfItGivesAccessBack(Action action, String resource, String had, String gets, String warning)
            throws IOException {
        ObjectVersion base = new ObjectVersion(1, "alice", true, false, false, Json.object(), object(had));
        Step step = new Step(
                action, new ResourceKey(resource, "n", "x"), base, object(gets), List.of(), List.of(), List.of());

        List<String> warnings = RegainedAccess.named(Hazards.named(step)).warnings();

        assertThat(warnings).hasSize(warning.isEmpty() ? 0 : 1);
        assertThat(warnings).allMatch(text -> text.startsWith("gives access back: ") && text.contains(warning));
    }
}
