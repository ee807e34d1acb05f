package dev.troupe.storage.binder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.storage.plan.VolumeHolder;
import dev.troupe.testkit.Builders;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.ManualClock;
import dev.troupe.testkit.RecordedEvents;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PersistentVolumeBinderTest {
    private final ActorTestKit testKit = ActorTestKit.create();
    private final ManualClock clock = new ManualClock();
    private final InMemoryCluster cluster = new InMemoryCluster(clock);
    private final RecordedEvents events = new RecordedEvents();
    private final Controller.Context context = new Controller.Context(cluster, cluster, events, clock);
    private ActorRef<?> binder;

    @BeforeEach
    void start() {
        binder = testKit.spawn(PersistentVolumeBinder.create(context));
        testKit.spawn(VolumeProtection.create(context));
    }

    @AfterEach
    void stop() {
        testKit.shutdownTestKit();
    }

    private static ObjectNode volume(String name, String size, String more) {
        return tree("""
            {"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": "%s"},
             "spec": {"capacity": {"storage": "%s"}, "accessModes": ["ReadWriteOnce"],
              "persistentVolumeReclaimPolicy": "Retain", "hostPath": {"path": "/x"}%s}}""".formatted(name, size, more));
    }

    private static ObjectNode claim(String name, String size, String more) {
        return tree("""
            {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"namespace": "default", "name": "%s"},
             "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "%s"}}%s}}""".formatted(name, size, more));
    }

    private static ObjectNode tree(String json) {
        return (ObjectNode) Json.read(json);
    }

    private ResourceKey create(ObjectNode object) {
        return cluster.create(object).key();
    }

    private JsonNode now(ResourceKey key) {
        return cluster.existing(key).tree();
    }

    private void awaitPhase(ResourceKey key, String phase) {
        await().untilAsserted(() ->
                assertThat(now(key).at("/status/phase").asText()).as("%s", key).isEqualTo(phase));
    }

    @Test
    void aDriversVolumeForOneNodeIsClosedToAllNodesBeforeItIsBound() {
        ObjectNode disk = volume("disk", "1Gi", ", \"csi\": {\"driver\": \"d\", \"volumeHandle\": \"h\"}");
        Json.child(disk, "spec").remove("hostPath");
        ResourceKey volume = create(disk);
        awaitPhase(create(claim("data", "1Gi", ",\"storageClassName\": \"\"")), "Bound");
        assertThat(VolumeHolder.of(now(volume))).contains(VolumeHolder.NOBODY);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ", \"volumeName\": \"kept\""})
    void aReservedVolumeMayHaveAnotherClass(String named) {
        create(volume("kept", "1Gi", ", \"claimRef\": {\"namespace\": \"default\", \"name\": \"data\"}"));
        ResourceKey claim = create(claim("data", "1Gi", ", \"storageClassName\": \"fast\"" + named));
        awaitPhase(claim, "Bound");
        assertThat(now(claim).at("/spec/volumeName").asText()).isEqualTo("kept");
    }

    @Test
    void aClaimGetsTheSmallestVolumeThatIsSufficient() {
        ResourceKey large = create(volume("large", "10Gi", ""));
        ResourceKey fitting = create(volume("fitting", "2Gi", ""));
        ResourceKey small = create(volume("small", "1Gi", ""));
        ResourceKey fast = create(volume("fast", "2Gi", ",\"storageClassName\": \"fast\""));
        List.of(large, fitting, small, fast).forEach(volume -> awaitPhase(volume, "Available"));
        ResourceKey claim = create(claim("data", "1500Mi", ",\"storageClassName\": \"\""));
        awaitPhase(claim, "Bound");
        assertThat(now(claim).at("/spec/volumeName").asText()).isEqualTo("fitting");
        assertThat(now(claim).at("/status/capacity/storage").asText()).isEqualTo("2Gi");
        assertThat(now(fitting).at("/spec/claimRef/name").asText()).isEqualTo("data");
        awaitPhase(fitting, "Bound");
        cluster.erase(claim);
        awaitPhase(fitting, "Released");
        ResourceKey next = create(claim("data", "1500Mi", ",\"storageClassName\": \"\""));
        awaitPhase(next, "Bound");
        assertThat(now(next).at("/spec/volumeName").asText())
                .as("a released volume is not given away")
                .isEqualTo("large");
    }

    @Test
    void theOldAnnotationNamesTheClassOfClaimsAndVolumes() {
        ResourceKey plain = create(volume("plain", "1Gi", ""));
        ResourceKey old = create(ofClass("old", volume("old", "2Gi", "")));
        ResourceKey fast = create(volume("fast", "3Gi", ",\"storageClassName\": \"fast\""));
        List.of(plain, old, fast).forEach(volume -> awaitPhase(volume, "Available"));
        create(ofClass("fast", claim("first", "1Gi", "")));
        create(claim("second", "1Gi", ",\"storageClassName\": \"old\""));
        awaitPhase(fast, "Bound");
        awaitPhase(old, "Bound");
        assertThat(now(fast).at("/spec/claimRef/name").asText()).isEqualTo("first");
        assertThat(now(old).at("/spec/claimRef/name").asText()).isEqualTo("second");
    }

    private static ObjectNode ofClass(String name, ObjectNode object) {
        object.withObject("/metadata/annotations").put("volume.beta.kubernetes.io/storage-class", name);
        return object;
    }

    @Test
    void aVolumeIsProvisionedOnTheNodeOfTheFirstPod() {
        create(Builders.node("n1").label("kubernetes.io/hostname", "host-1").tree());
        create(tree("""
            {"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass",
             "metadata": {"name": "standard", "annotations": {"storageclass.kubernetes.io/is-default-class": "true"}},
             "provisioner": "local.troupe.dev", "reclaimPolicy": "Delete", "allowVolumeExpansion": true,
             "volumeBindingMode": "WaitForFirstConsumer"}"""));
        ResourceKey claim = create(claim("data", "1Gi", ""));
        await().untilAsserted(() -> assertThat(events.messages("WaitForFirstConsumer"))
                .containsExactly("waiting for first consumer to be created before binding"));
        assertThat(now(claim).at("/spec/storageClassName").asText()).isEqualTo("standard");
        cluster.edit(
                claim,
                tree -> Json.child(Json.child(tree, "metadata"), "annotations")
                        .put("volume.kubernetes.io/selected-node", "n1"));
        awaitPhase(claim, "Bound");
        ResourceKey volume = ResourceKey.clusterScoped(
                Resources.PERSISTENT_VOLUMES, now(claim).at("/spec/volumeName").asText());
        assertThat(now(volume)
                        .at("/spec/nodeAffinity/required/nodeSelectorTerms/0/matchExpressions/0/values/0")
                        .asText())
                .isEqualTo("host-1");
        cluster.edit(claim, tree -> ((ObjectNode) tree.at("/spec/resources/requests")).put("storage", "3Gi"));
        await().untilAsserted(() ->
                assertThat(now(claim).at("/status/capacity/storage").asText()).isEqualTo("3Gi"));
        cluster.erase(claim);
        await().untilAsserted(() ->
                assertThat(cluster.committed(Resources.PERSISTENT_VOLUMES)).isEmpty());
    }

    @Test
    void aRecycledVolumeIsEmptiedByAPod() {
        ResourceKey volume = create(volume("old", "1Gi", "").deepCopy());
        cluster.edit(volume, tree -> Json.child(tree, "spec").put("persistentVolumeReclaimPolicy", "Recycle"));
        ResourceKey claim = create(claim("data", "1Gi", ",\"storageClassName\": \"\""));
        awaitPhase(claim, "Bound");
        awaitPhase(volume, "Bound");
        cluster.erase(claim);
        ResourceKey pod = new ResourceKey(Resources.PODS, "kube-system", "recycler-for-old");
        await().untilAsserted(
                        () -> assertThat(cluster.committed(Resources.PODS)).hasSize(1));
        assertThat(now(pod).at("/spec/volumes/0/hostPath/path").asText()).isEqualTo("/x");
        cluster.edit(
                pod, tree -> Json.child(tree, "status").put("phase", "Failed").put("message", "no such server"));
        awaitPhase(volume, "Failed");
        await().untilAsserted(
                        () -> assertThat(cluster.committed(Resources.PODS)).isEmpty());
        clock.advance(Duration.ofMinutes(1));
        cluster.edit(
                volume, tree -> Json.child(tree, "metadata").putObject("labels").put("changed", "yes"));
        await().untilAsserted(
                        () -> assertThat(cluster.committed(Resources.PODS)).hasSize(1));
        cluster.edit(pod, tree -> Json.child(tree, "status").put("phase", "Succeeded"));
        awaitPhase(volume, "Available");
        assertThat(now(volume).path("spec").has("claimRef")).isFalse();
        assertThat(events.messages("VolumeFailedRecycle"))
                .containsExactly("Recycle failed: pod recycler-for-old failed: no such server");
        assertThat(cluster.committed(Resources.PODS)).isEmpty();
    }

    @Test
    void theRecyclerStopsWhenSomebodyFreesTheVolume() {
        ResourceKey volume = create(volume("old", "1Gi", "").deepCopy());
        cluster.edit(volume, tree -> Json.child(tree, "spec").put("persistentVolumeReclaimPolicy", "Recycle"));
        ResourceKey claim = create(claim("data", "1Gi", ",\"storageClassName\": \"\""));
        awaitPhase(claim, "Bound");
        awaitPhase(volume, "Bound");
        cluster.erase(claim);
        ResourceKey pod = new ResourceKey(Resources.PODS, "kube-system", "recycler-for-old");
        await().until(() -> cluster.find(pod).isPresent());
        cluster.edit(volume, tree -> Json.child(tree, "spec").remove("claimRef"));
        awaitPhase(volume, "Available");
        await().untilAsserted(
                        () -> assertThat(cluster.committed(Resources.PODS)).isEmpty());
    }

    @Test
    void aPodOfAUserDoesNotCountAsTheRecycler() {
        ResourceKey volume = create(volume("old", "1Gi", "").deepCopy());
        cluster.edit(volume, tree -> Json.child(tree, "spec").put("persistentVolumeReclaimPolicy", "Recycle"));
        ResourceKey claim = create(claim("data", "1Gi", ",\"storageClassName\": \"\""));
        awaitPhase(claim, "Bound");
        awaitPhase(volume, "Bound");
        ResourceKey fake =
                cluster.create(Builders.pod("default", "recycler-for-old")).key();
        cluster.edit(fake, tree -> Json.child(tree, "status").put("phase", "Succeeded"));
        cluster.erase(claim);
        await().untilAsserted(() -> assertThat(cluster.committed(Resources.PODS))
                .extracting(pod -> pod.key().namespace())
                .containsExactly("kube-system"));
        assertThat(now(volume).at("/status/phase").asText()).isEqualTo("Released");
    }

    @Test
    void aClaimThatLostItsVolumeGetsNoOther() {
        ResourceKey volume = create(volume("only", "1Gi", ""));
        ResourceKey claim = create(claim("data", "1Gi", ",\"storageClassName\": \"\""));
        awaitPhase(claim, "Bound");
        cluster.erase(volume);
        awaitPhase(claim, "Lost");
        create(volume("other", "1Gi", ""));
        awaitPhase(ResourceKey.clusterScoped(Resources.PERSISTENT_VOLUMES, "other"), "Available");
        assertThat(events.messages("ClaimLost")).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void noVolumeHasTwoClaimsWhenTheBinderIsRestarted(long seed) {
        Random random = new Random(seed);
        List<ResourceKey> claims = new ArrayList<>();
        for (int i = 0; i < 12; i++) {
            create(volume("v" + i, (1 + random.nextInt(3)) + "Gi", ""));
            claims.add(create(claim("c" + i, (1 + random.nextInt(3)) + "Gi", ",\"storageClassName\": \"\"")));
            if (random.nextInt(4) == 0) {
                testKit.stop(binder);
                binder = testKit.spawn(PersistentVolumeBinder.create(context));
            }
        }
        await().untilAsserted(() -> {
            long free = cluster.committed(Resources.PERSISTENT_VOLUMES).stream()
                    .filter(volume -> volume.tree().at("/status/phase").asText().equals("Available"))
                    .count();
            long bound = claims.stream()
                    .filter(claim -> now(claim).at("/status/phase").asText().equals("Bound"))
                    .count();
            assertThat(bound + free).isEqualTo(12);
        });
        Set<String> taken = new HashSet<>();
        for (ResourceKey claim : claims) {
            String name = now(claim).at("/spec/volumeName").asText();
            if (!name.isEmpty()) {
                assertThat(taken.add(name)).as("%s has one claim", name).isTrue();
                assertThat(now(ResourceKey.clusterScoped(Resources.PERSISTENT_VOLUMES, name))
                                .at("/spec/claimRef/name")
                                .asText())
                        .isEqualTo(claim.name());
            }
        }
    }

    @Test
    void aClaimThatCannotBeReadKeepsItsVolume() {
        ResourceKey volume = create(volume("data", "1Gi", ""));
        ResourceKey claim = create(claim("data", "1Gi", ""));
        awaitPhase(claim, "Bound");
        testKit.stop(binder);
        StoredObject good = cluster.existing(claim);
        cluster.restore(new StoredObject(claim, good.revision(), good.header(), Arrays.copyOf(good.body(), 100)));

        testKit.spawn(PersistentVolumeBinder.create(context));
        create(volume("other", "1Gi", ""));
        awaitPhase(create(claim("other", "1Gi", "")), "Bound");

        assertThat(now(volume).at("/status/phase").asText()).isEqualTo("Bound");
    }
}
