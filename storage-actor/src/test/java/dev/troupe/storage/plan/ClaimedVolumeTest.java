package dev.troupe.storage.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClaimedVolumeTest {
    private final ObjectNode claim = (ObjectNode) Json.read("""
        {"metadata": {"namespace": "default", "name": "data", "uid": "mine"},
         "spec": {"volumeName": "pv"}, "status": {"phase": "Bound"}}""");
    private final ObjectNode volume = (ObjectNode) Json.read("""
        {"metadata": {"name": "pv"}, "spec": {"hostPath": {"path": "/x"}, "accessModes": ["ReadWriteOnce"],
         "claimRef": {"namespace": "default", "name": "data", "uid": "mine"}}}""");

    /** One claim and one volume, whatever their names. */
    private final class Objects implements VolumeObjects {
        @Override
        public @Nullable ConfigMap configMap(String namespace, String name) {
            return null;
        }

        @Override
        public @Nullable Secret secret(String namespace, String name) {
            return null;
        }

        @Override
        public JsonNode claim(String namespace, String name) {
            return claim;
        }

        @Override
        public JsonNode volume(String name) {
            return volume;
        }

        @Override
        public String token(Pod pod, String audience, long seconds) {
            return "";
        }

        @Override
        public Map<String, Quantity> allocatable() {
            return Map.of();
        }
    }

    private List<VolumeSpec> plan(String source) {
        Pod pod = Json.as(Json.read("""
            {"metadata": {"namespace": "default", "name": "web", "uid": "pod-2"}, "spec": {"containers": [],
             "volumes": [{"name": "files", %s}]}}""".formatted(source)), Pod.class);
        return pod.getSpec().getVolumes().stream()
                .map(new VolumePlan(pod, new Objects())::volume)
                .toList();
    }

    private List<VolumeSpec> plan() {
        return plan("\"persistentVolumeClaim\": {\"claimName\": \"data\"}");
    }

    private void assertRefused(String why) {
        assertThatThrownBy(this::plan)
                .hasMessage(
                        "MountVolume.SetUp failed for volume \"files\" : error processing PVC default/data: " + why);
    }

    @Test
    void aClaimGetsNoVolumeOfAnother() {
        assertThat(plan()).hasSize(1);
        ((ObjectNode) volume.at("/spec/claimRef")).put("uid", "of another namespace");
        assertRefused("persistentvolume \"pv\" is not bound to this claim");
        ((ObjectNode) volume.path("spec")).remove("claimRef");
        assertRefused("persistentvolume \"pv\" is not bound to this claim");
    }

    @Test
    void aLocalVolumeWithAnUnknownSizeLimitIsNotMounted() {
        ((ObjectNode) volume.path("spec")).remove("hostPath");
        ObjectNode attributes =
                volume.withObject("/spec/csi").put("driver", "local.troupe.dev").putObject("volumeAttributes");
        assertThat(plan()).hasSize(1);

        attributes.put("local.troupe.dev/size-limit", "quota");
        assertThatThrownBy(this::plan).hasMessageContainingAll("the volume pv is left alone", "\"quota\"");
    }

    @Test
    void aClaimMustBeBound() {
        ((ObjectNode) claim.path("status")).put("phase", "Pending");
        assertRefused("PVC is not bound");
    }

    @Test
    void aDeletedClaimServesOnlyThePodsThatHaveIt() {
        ObjectNode metadata = (ObjectNode) claim.path("metadata");
        metadata.put("deletionTimestamp", "2026-01-01T00:00:00Z")
                .putArray("finalizers")
                .add("kubernetes.io/pvc-protection");
        assertThat(plan()).hasSize(1);
        metadata.putArray("finalizers").add("example.com/other");
        assertRefused("PVC is being deleted");
    }

    @Test
    void anEphemeralVolumeIsNotThatOfAnEarlierPod() {
        String source = "\"ephemeral\": {\"volumeClaimTemplate\": {\"spec\": {}}}";
        ObjectNode owner = ((ObjectNode) claim.path("metadata"))
                .putArray("ownerReferences")
                .addObject()
                .put("controller", true)
                .put("uid", "pod-1");
        assertThatThrownBy(() -> plan(source))
                .hasMessageContaining("PVC default/web-files was not created for pod default/web (pod is not owner)");
        owner.put("uid", "pod-2");
        assertThat(plan(source)).hasSize(1);
    }

    @Test
    void anUnsupportedTypeIsNamed() {
        assertThatThrownBy(() -> plan("\"iscsi\": {\"targetPortal\": \"192.0.2.1\", \"iqn\": \"i\", \"lun\": 0}"))
                .hasMessageEndingWith("no volume plugin matched: volumes of type iscsi are not supported");
        ((ObjectNode) volume.path("spec")).remove("hostPath");
        ((ObjectNode) volume.path("spec")).putObject("rbd");
        assertThatThrownBy(this::plan).hasMessageContaining("volumes of type rbd are not supported");
    }

    @Test
    void anIpv6AddressOfAServerIsInBrackets() {
        assertThat(plan("\"nfs\": {\"server\": \"2001:db8::1\", \"path\": \"/export\"}"))
                .containsExactly(new VolumeSpec.Network("files", "[2001:db8::1]:/export", List.of()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {}                                 | {}                  | 644 |
            {"runAsUser": 1000}                | {}                  | 600 | 1000
            {"fsGroup": 2000}                  | {}                  | 600 |
            {"runAsUser": 1000, "fsGroup": 20} | {"runAsUser": 1000} | 600 | 1000
            {"runAsUser": 1000}                | {"runAsUser": 1001} | 644 |
            {}                                 | {"runAsUser": 1001} | 644 |
            """)
    void aTokenIsOnlyForTheUserOrGroupOfAllContainers(String ofPod, String ofInit, String mode, @Nullable Long owner) {
        Pod pod = Json.as(Json.read("""
            {"spec": {"securityContext": %s, "initContainers": [{"securityContext": %s}], "containers": [{}],
             "volumes": [{"name": "t", "projected": {"sources": [{"serviceAccountToken": {"path": "token"}}]}}]}}""".formatted(ofPod, ofInit)), Pod.class);
        VolumeSpec planned = new VolumePlan(pod, new Objects())
                .volume(pod.getSpec().getVolumes().getFirst());
        assertThat(((VolumeSpec.Content) planned).files())
                .containsEntry("token", new VolumeSpec.FileContent(new byte[0], Integer.parseInt(mode, 8), owner));
    }
}
