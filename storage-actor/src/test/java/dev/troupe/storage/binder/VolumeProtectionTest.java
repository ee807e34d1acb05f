package dev.troupe.storage.binder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.ManualClock;
import dev.troupe.testkit.RecordedEvents;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class VolumeProtectionTest {
    private final ActorTestKit testKit = ActorTestKit.create();
    private final ManualClock clock = new ManualClock();
    private final InMemoryCluster cluster = new InMemoryCluster(clock);

    @BeforeEach
    void start() {
        Controller.Context context = new Controller.Context(cluster, cluster, new RecordedEvents(), clock);
        testKit.spawn(PersistentVolumeBinder.create(context));
        testKit.spawn(VolumeProtection.create(context));
    }

    @AfterEach
    void stop() {
        testKit.shutdownTestKit();
    }

    private static ObjectNode tree(String json) {
        return (ObjectNode) Json.read(json);
    }

    private ResourceKey create(String json) {
        return cluster.create(tree(json)).key();
    }

    private void awaitPhase(ResourceKey key, String phase) {
        await().untilAsserted(() -> assertThat(
                        cluster.existing(key).tree().at("/status/phase").asText())
                .isEqualTo(phase));
    }

    private void awaitGone(String resource) {
        await().untilAsserted(() -> assertThat(cluster.committed(resource)).isEmpty());
    }

    private ResourceKey volume() {
        return create("""
            {"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": "pv",
             "finalizers": ["kubernetes.io/pv-protection"]}, "spec": {"capacity": {"storage": "1Gi"},
             "accessModes": ["ReadWriteOnce"], "persistentVolumeReclaimPolicy": "Retain",
             "csi": {"driver": "disk.example.com", "volumeHandle": "pv"},
             "volumeAttributesClassName": "gold"}}""");
    }

    private ResourceKey claim() {
        return create("""
            {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"namespace": "default", "name": "data",
             "finalizers": ["kubernetes.io/pvc-protection"]}, "spec": {"accessModes": ["ReadWriteOnce"],
             "storageClassName": "", "volumeAttributesClassName": "gold",
             "resources": {"requests": {"storage": "1Gi"}}}}""");
    }

    @Test
    void aVolumeThatIsDeletedWhileItIsBoundGoesAfterItsClaim() {
        ResourceKey volume = volume();
        ResourceKey claim = claim();
        awaitPhase(claim, "Bound");
        cluster.delete(volume);
        assertThat(cluster.existing(volume).header().terminating()).isTrue();
        cluster.delete(claim);
        awaitGone(Resources.PERSISTENT_VOLUME_CLAIMS);
        awaitGone(Resources.PERSISTENT_VOLUMES);
    }

    @Test
    void anAttributesClassStaysWhileAVolumeHasIt() {
        ResourceKey gold = create("""
            {"apiVersion": "storage.k8s.io/v1", "kind": "VolumeAttributesClass", "metadata": {"name": "gold",
             "finalizers": ["kubernetes.io/vac-protection"]}, "driverName": "disk.example.com", "parameters": {"speed": "1"}}""");
        ResourceKey volume = volume();
        ResourceKey claim = claim();
        awaitPhase(claim, "Bound");
        assertThat(cluster.existing(claim)
                        .tree()
                        .at("/status/currentVolumeAttributesClassName")
                        .asText())
                .isEqualTo("gold");
        cluster.delete(gold);
        cluster.delete(claim);
        awaitPhase(volume, "Released");
        assertThat(cluster.committed(Resources.VOLUME_ATTRIBUTES_CLASSES)).hasSize(1);
        cluster.delete(volume);
        awaitGone(Resources.VOLUME_ATTRIBUTES_CLASSES);
    }
}
