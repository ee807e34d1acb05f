package dev.troupe.resource.plan;

import static dev.troupe.resource.plan.Decisions.NOW;
import static dev.troupe.resource.plan.Decisions.OPTIONS;
import static dev.troupe.resource.plan.Decisions.assertRefused;
import static dev.troupe.resource.plan.Decisions.committed;
import static dev.troupe.resource.plan.Decisions.engine;
import static dev.troupe.resource.plan.Decisions.typeOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.Kinds;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.journal.ChangeType;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.UserInfo;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.object.WriteRequest.PatchType;
import dev.troupe.rbac.RbacIndex;
import dev.troupe.resource.namespace.NamespaceStrategy;
import dev.troupe.resource.rbac.CertificateRequestStrategy;
import dev.troupe.testkit.InMemoryCluster;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Requests to the subresources of objects. */
class SubresourcesTest {
    @Test
    void jsonPatchesAddToAStatusThatNobodyHasWrittenYet() {
        ResourceKey key = new ResourceKey("resourceclaims.resource.k8s.io", "default", "gpu");
        ObjectNode claim =
                (ObjectNode) Json.read("{\"apiVersion\":\"resource.k8s.io/v1\",\"kind\":\"ResourceClaim\",\"metadata\":"
                        + "{\"name\":\"gpu\",\"namespace\":\"default\"},\"spec\":{\"devices\":{\"requests\":[{\"name\":\"a\",\"exactly\":"
                        + "{\"deviceClassName\":\"a.example.com\"}}]}}}");
        ObjectEngine claims = engine(key.resource(), ResourceStrategy.PASSIVE);
        StoredObject present = committed(claims.decide(null, new WriteRequest.Create(key, claim, OPTIONS), NOW), 1);
        byte[] nothing = "[]".getBytes(StandardCharsets.UTF_8);
        assertThat(claims.decide(present, new WriteRequest.Patch(key, "", PatchType.JSON, nothing, OPTIONS), NOW))
                .as("no change")
                .isNotInstanceOf(Decision.Persist.class);

        byte[] patch =
                "[{\"op\":\"add\",\"path\":\"/status/allocation\",\"value\":{}}]".getBytes(StandardCharsets.UTF_8);
        StoredObject patched = committed(
                claims.decide(present, new WriteRequest.Patch(key, "status", PatchType.JSON, patch, OPTIONS), NOW), 2);

        assertThat(patched.tree().at("/status/allocation").isObject()).isTrue();
    }

    @Test
    void namespaceStaysUntilItIsFinalized() {
        ObjectEngine namespaces = engine("namespaces", new NamespaceStrategy());
        ResourceKey key = ResourceKey.clusterScoped("namespaces", "team");
        ObjectNode object = Json.object().put("apiVersion", "v1").put("kind", "Namespace");
        object.putObject("metadata").put("name", "team");
        StoredObject present =
                committed(namespaces.decide(null, new WriteRequest.Create(key, object, OPTIONS), NOW), 1);

        StoredObject terminating = committed(
                namespaces.decide(present, new WriteRequest.Delete(key, null, null, null, null, OPTIONS), NOW), 2);
        assertThat(terminating.tree().at("/status/phase").asText()).isEqualTo("Terminating");

        ObjectNode body = Json.object();
        body.putObject("spec").putArray("finalizers");
        Decision finalized =
                namespaces.decide(terminating, new WriteRequest.Update(key, "finalize", body, OPTIONS), NOW);
        assertThat(typeOf(finalized)).isEqualTo(ChangeType.DELETED);
    }

    @Test
    void aWriteOfTheStatusTakesMetadataButNotTheSpec() {
        ObjectEngine namespaces = engine("namespaces", new NamespaceStrategy());
        ResourceKey key = ResourceKey.clusterScoped("namespaces", "team");
        ObjectNode object = Json.object().put("apiVersion", "v1").put("kind", "Namespace");
        object.putObject("metadata").put("name", "team");
        StoredObject present =
                committed(namespaces.decide(null, new WriteRequest.Create(key, object, OPTIONS), NOW), 1);
        String patch = "{\"metadata\":{\"uid\":\"uid-1\",\"annotations\":{\"a\":\"b\"}},\"spec\":{\"finalizers\":null},"
                + "\"status\":{\"conditions\":[{\"type\":\"T\",\"status\":\"True\"}]}}";

        StoredObject changed = committed(
                namespaces.decide(
                        present,
                        new WriteRequest.Patch(
                                key, "status", PatchType.MERGE, patch.getBytes(StandardCharsets.UTF_8), OPTIONS),
                        NOW),
                2);

        assertThat(changed.tree().at("/metadata/annotations/a").asText()).isEqualTo("b");
        assertThat(changed.tree().at("/status/conditions/0/type").asText()).isEqualTo("T");
        assertThat(changed.tree().at("/spec/finalizers/0").asText()).isEqualTo("kubernetes");
        for (String wrong : List.of(
                "{\"labels\":{\"a\":\"not ok!\"}}",
                "{\"annotations\":{\"not ok!\":\"b\"}}",
                "{\"finalizers\":[\"a b\"]}")) {
            byte[] metadata = ("{\"metadata\":" + wrong + "}").getBytes(StandardCharsets.UTF_8);
            assertRefused(
                    () -> namespaces.decide(
                            changed, new WriteRequest.Patch(key, "status", PatchType.MERGE, metadata, OPTIONS), NOW),
                    422,
                    "Invalid");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            pods | labels annotations finalizers
            deployments.apps | annotations finalizers
            jobs.batch | labels annotations finalizers
            apiservices.apiregistration.k8s.io | ''
            servicecidrs.networking.k8s.io | ''
            flowschemas.flowcontrol.apiserver.k8s.io | ''
            prioritylevelconfigurations.flowcontrol.apiserver.k8s.io | ''
            resourceclaims.resource.k8s.io | ''
            validatingadmissionpolicies.admissionregistration.k8s.io | ''
            volumeattachments.storage.k8s.io | ''
            """)
    void theKindDecidesWhichMetadataAStatusTakes(String resource, String taken) {
        KindDefinition kind = Kinds.builtIn().get(resource);
        ObjectNode body = (ObjectNode)
                Json.read("{\"metadata\":{\"labels\":{},\"annotations\":{},\"finalizers\":[],\"ownerReferences\":[]}}");
        ObjectNode next = new WritableParts(kind, ResourceStrategy.PASSIVE)
                .take(kind.key("default", "a"), Json.object(), "status", body, NOW);
        assertThat(String.join(
                        " ",
                        next.path("metadata")
                                .propertyStream()
                                .map(Map.Entry::getKey)
                                .toList()))
                .isEqualTo(taken);
    }

    @Test
    void aDecisionAboutACertificateTakesMetadataToo() {
        RbacIndex roles = new RbacIndex(new InMemoryCluster(() -> NOW));
        ObjectEngine requests = engine(
                "certificatesigningrequests.certificates.k8s.io",
                new CertificateRequestStrategy(roles, _ -> Optional.empty()));
        StoredObject present = StoredObject.of(
                        ResourceKey.clusterScoped("certificatesigningrequests.certificates.k8s.io", "web"),
                        (ObjectNode)
                                Json.read(
                                        "{\"apiVersion\":\"certificates.k8s.io/v1\",\"kind\":\"CertificateSigningRequest\","
                                                + "\"metadata\":{\"name\":\"web\",\"uid\":\"uid-1\",\"annotations\":{\"old\":\"1\"}},"
                                                + "\"spec\":{\"request\":\"LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0=\",\"signerName\":\"example.com/web\",\"usages\":[\"client auth\"]}}"))
                .at(1);
        String patch = "{\"metadata\":{\"annotations\":{\"%s\":\"b\"}},"
                + "\"status\":{\"conditions\":[{\"type\":\"Approved\",\"status\":\"True\",\"reason\":\"x\"}]}}";

        StoredObject changed = committed(requests.decide(present, approval(present, patch.formatted("new")), NOW), 2);

        assertThat(changed.tree().at("/metadata/annotations")).hasToString("{\"old\":\"1\",\"new\":\"b\"}");
        assertThat(changed.tree().at("/metadata/uid").asText()).isEqualTo("uid-1");
        assertThat(changed.tree().at("/status/conditions/0/type").asText()).isEqualTo("Approved");
        assertRefused(
                () -> requests.decide(changed, approval(present, patch.formatted("not ok!")), NOW), 422, "Invalid");
    }

    private static WriteRequest approval(StoredObject request, String patch) {
        return new WriteRequest.Patch(
                request.key(),
                "approval",
                PatchType.MERGE,
                patch.getBytes(StandardCharsets.UTF_8),
                WriteOptions.internal(UserInfo.system("test"), "test", NOW));
    }

    @Test
    void aPodsAddressIsAnAddressWhicheverFieldTellsIt() {
        ObjectEngine pods = engine("pods", ResourceStrategy.PASSIVE);
        ResourceKey key = new ResourceKey("pods", "default", "web");
        ObjectNode pod = (ObjectNode) Json.read("{\"apiVersion\":\"v1\",\"kind\":\"Pod\",\"metadata\":{\"namespace\":"
                + "\"default\",\"name\":\"web\"},\"spec\":{\"containers\":[{\"name\":\"c\",\"image\":\"i\"}]}}");
        StoredObject present = committed(pods.decide(null, new WriteRequest.Create(key, pod, OPTIONS), NOW), 1);

        StoredObject running = committed(pods.decide(present, status(key, "{\"podIP\":\"10.17.1.2\"}"), NOW), 2);

        assertThat(running.tree().at("/status/podIPs/0/ip").asText()).isEqualTo("10.17.1.2");
        for (String field : List.of("{\"podIP\":\"%s\"}", "{\"podIP\":null,\"podIPs\":[{\"ip\":\"%s\"}]}")) {
            WriteRequest script = status(key, field.formatted("10.17.1.2 }\\nflush ruleset"));
            assertRefused(() -> pods.decide(running, script, NOW), 422, "Invalid");
        }
    }

    private static WriteRequest status(ResourceKey key, String status) {
        byte[] patch = ("{\"status\":" + status + "}").getBytes(StandardCharsets.UTF_8);
        return new WriteRequest.Patch(key, "status", PatchType.MERGE, patch, OPTIONS);
    }
}
