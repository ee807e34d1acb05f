package dev.troupe.engine;

import static dev.troupe.engine.Decisions.NOW;
import static dev.troupe.engine.Decisions.OPTIONS;
import static dev.troupe.engine.Decisions.assertRefused;
import static dev.troupe.engine.Decisions.committed;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.Kinds;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Writes to a cluster in which the node "old" has not been upgraded, unless a test says otherwise. */
class UpgradeGateTest {
    private static final ResourceKey SET = new ResourceKey(Resources.STATEFUL_SETS, "default", "db");
    private static final String MAX_UNAVAILABLE = "/spec/updateStrategy/rollingUpdate/maxUnavailable";
    private static final String CERTIFICATE = "/spec/template/spec/volumes/0/projected/sources/0/podCertificate";

    private List<String> older = List.of("old");

    @Test
    void newFieldsAreLeftOutWithAWarningThatNamesTheNode() {
        Decision made = write(SET, null, set(3));

        assertThat(warnings(made))
                .contains(
                        "spec.template.spec.volumes[].projected.sources[].podCertificate: left out, because it needs Troupe 0.4.0 on all nodes; upgrade or remove old",
                        "spec.updateStrategy.rollingUpdate.maxUnavailable: left out, because it needs Troupe 0.4.0 on all nodes; upgrade or remove old");
        ObjectNode stored = committed(made, 1).tree();
        assertThat(stored.at(CERTIFICATE).isMissingNode()).isTrue();
        assertThat(stored.at(MAX_UNAVAILABLE).asInt(1)).isEqualTo(1);
    }

    @Test
    void theSameManifestTakesEffectAfterTheUpgrade() {
        StoredObject first = committed(write(SET, null, set(3)), 1);
        assertThat(warnings(write(SET, first, set(3))))
                .filteredOn(text -> text.contains("left out"))
                .hasSize(2);

        older = List.of();
        ObjectNode stored = committed(write(SET, first, set(3)), 2).tree();

        assertThat(stored.at(MAX_UNAVAILABLE).asInt()).isEqualTo(3);
        assertThat(stored.at(CERTIFICATE + "/signerName").asText()).isEqualTo("example.com/signer");
    }

    @Test
    void anOlderNodeThatJoinsLaterTakesNothingAway() {
        older = List.of();
        StoredObject first = committed(write(SET, null, set(3)), 1);

        older = List.of("old");
        ObjectNode changed = committed(write(SET, first, set(2)), 2).tree();
        ObjectNode pod = Json.object().put("apiVersion", "v1").put("kind", "Pod");
        pod.set("spec", changed.at("/spec/template/spec"));
        pod.set("metadata", Json.read("""
                {"name": "db-0", "namespace": "default", "ownerReferences": [
                  {"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "db", "uid": "uid-1", "controller": true}]}"""));
        StoredObject made = committed(write(new ResourceKey(Resources.PODS, "default", "db-0"), null, pod), 3);

        assertThat(changed.at(MAX_UNAVAILABLE).asInt()).isEqualTo(2);
        assertThat(made.tree()
                        .at("/spec/volumes/0/projected/sources/0/podCertificate/signerName")
                        .asText())
                .isEqualTo("example.com/signer");
    }

    @Test
    void anAutoscalerCannotBeginToScaleToZero() {
        ResourceKey key = new ResourceKey(Resources.HORIZONTAL_POD_AUTOSCALERS, "default", "web");
        ObjectNode autoscaler = (ObjectNode) Json.read("""
                {"apiVersion": "autoscaling/v2", "kind": "HorizontalPodAutoscaler", "metadata": {"name": "web", "namespace": "default"},
                 "spec": {"scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"}, "minReplicas": 0, "maxReplicas": 3,
                  "metrics": [{"type": "External", "external": {"metric": {"name": "jobs"}, "target": {"type": "Value", "value": "1"}}}]}}""");

        assertRefused(() -> write(key, null, autoscaler.deepCopy()), 403, "Forbidden");

        older = List.of();
        assertThat(committed(write(key, null, autoscaler), 1)
                        .tree()
                        .at("/spec/minReplicas")
                        .asText())
                .isEqualTo("0");
    }

    private Decision write(ResourceKey key, @Nullable StoredObject current, ObjectNode object) {
        ObjectEngine engine = new ObjectEngine(
                Kinds.builtIn().get(key.resource()),
                ResourceStrategy.COUNTED,
                new UpgradeGate(() -> older),
                () -> "uid-1");
        WriteRequest request = current == null
                ? new WriteRequest.Create(key, object, OPTIONS)
                : new WriteRequest.Update(key, "", object, OPTIONS);
        return engine.decide(current, request, NOW);
    }

    private static List<String> warnings(Decision decision) {
        return decision instanceof Decision.Persist persist
                ? persist.answer().warnings()
                : ((Decision.Answer) decision).answer().warnings();
    }

    private static ObjectNode set(int maxUnavailable) {
        return (ObjectNode) Json.read("""
                {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "db", "namespace": "default"},
                 "spec": {"selector": {"matchLabels": {"app": "db"}},
                  "updateStrategy": {"type": "RollingUpdate", "rollingUpdate": {"partition": 0, "maxUnavailable": %d}},
                  "template": {"metadata": {"labels": {"app": "db"}}, "spec": {"containers": [{"name": "c", "image": "db"}],
                   "volumes": [{"name": "tls", "projected": {"sources": [{"podCertificate":
                    {"signerName": "example.com/signer", "keyType": "ED25519", "credentialBundlePath": "tls.pem"}}]}}]}}}}""".formatted(maxUnavailable));
    }
}
