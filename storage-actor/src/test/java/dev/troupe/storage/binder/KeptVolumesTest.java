package dev.troupe.storage.binder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.controller.ReconcileLoop;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.Era;
import dev.troupe.protocol.history.KeepSettings;
import dev.troupe.protocol.history.KeepTimes;
import dev.troupe.protocol.node.NodeKeys;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.volume.KeptVolume;
import dev.troupe.protocol.volume.binding.Claim;
import dev.troupe.protocol.volume.binding.Volume;
import dev.troupe.testkit.Builders;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.ManualClock;
import dev.troupe.testkit.RecordedEvents;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Volumes that stay for a time after the deletion of their claims. */
@SuppressWarnings("NullAway.Init") // set before each test
class KeptVolumesTest {
    private static final Duration DAY = Duration.ofDays(1);

    private final ActorTestKit testKit = ActorTestKit.create();
    private final ManualClock clock = new ManualClock();
    private final InMemoryCluster cluster = new InMemoryCluster(clock);
    private final RecordedEvents events = new RecordedEvents();
    private final Controller.Context context = new Controller.Context(cluster, cluster, events, clock);
    private ActorRef<ReconcileLoop.Message> binder;
    private StoredObject namespace;
    private StoredObject first;
    private ResourceKey volume;

    @BeforeEach
    void bindAClaim() {
        binder = testKit.spawn(PersistentVolumeBinder.create(context, DAY, "c1"));
        testKit.spawn(VolumeProtection.create(context));
        cluster.create(Builders.node("n1").label("kubernetes.io/hostname", "n1"));
        create("""
            {"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": {"name": "standard"},
             "reclaimPolicy": "Delete", "provisioner": "local.troupe.dev"}""");
        namespace = namespace("shop");
        first = claim("shop", "data", "");
        volume = awaitBound(first);
    }

    @AfterEach
    void stop() {
        testKit.shutdownTestKit();
    }

    private StoredObject create(String json) {
        return cluster.create((ObjectNode) Json.read(json));
    }

    private StoredObject namespace(String name) {
        return create("{\"apiVersion\": \"v1\", \"kind\": \"Namespace\", \"metadata\": {\"name\": \"" + name + "\"}}");
    }

    private StoredObject claim(String namespace, String name, String restores) {
        return create("""
            {"apiVersion": "v1", "kind": "PersistentVolumeClaim",
             "metadata": {"namespace": "%s", "name": "%s", "annotations": {"troupe.dev/restore-volume-of": "%s"}},
             "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}},
              "storageClassName": "standard"}}""".formatted(namespace, name, restores));
    }

    private StoredObject claimAgain(String namespace) {
        return claim(namespace, "data", first.header().uid());
    }

    private Claim now(StoredObject claim) {
        return Claim.of(cluster.existing(claim.key()));
    }

    private Volume volume() {
        return Volume.of(cluster.existing(volume));
    }

    private ResourceKey awaitBound(StoredObject claim) {
        await().untilAsserted(() -> assertThat(now(claim).phase()).isEqualTo("Bound"));
        return ResourceKey.clusterScoped(
                Resources.PERSISTENT_VOLUMES, now(claim).volumeName());
    }

    private KeptVolume deleteTheClaim() {
        cluster.erase(first.key());
        await().until(() -> KeptVolume.of(volume()).isPresent());
        return KeptVolume.of(volume()).orElseThrow();
    }

    private void restartWith(Duration keep) {
        testKit.stop(binder);
        binder = testKit.spawn(PersistentVolumeBinder.create(context, keep, "c1"));
    }

    private void awaitTheVolumesEnd() {
        await().until(() -> cluster.find(volume).isEmpty());
    }

    private void awaitRefusal(StoredObject claim) {
        await().until(() -> !events.messages("VolumeNotKept").isEmpty());
        assertThat(now(claim).volumeName()).isEmpty();
        events.clear();
    }

    @Test
    void aNewClaimGetsTheVolumeBackForGood() {
        assertThat(deleteTheClaim().until()).isEqualTo(ManualClock.START.plus(DAY));
        assertThat(awaitBound(claimAgain("shop"))).isEqualTo(volume);
        assertThat(volume().object().metadata().annotations()).doesNotContainKeys(KeptVolume.SINCE, KeptVolume.UNTIL);

        awaitRefusal(claim("shop", "second", first.header().uid()));
        assertThat(cluster.committed(Resources.PERSISTENT_VOLUMES)).hasSize(1);
    }

    @Test
    void aClaimThatComesTooLateGetsNoEmptyVolume() {
        deleteTheClaim();
        clock.advance(DAY);
        restartWith(DAY);
        awaitTheVolumesEnd();
        awaitRefusal(claimAgain("shop"));
        assertThat(cluster.committed(Resources.PERSISTENT_VOLUMES)).isEmpty();
    }

    @Test
    void aClockThatJumpsAheadLetsTheTimeBeginAgain() {
        deleteTheClaim();
        clock.advance(DAY.multipliedBy(30));
        restartWith(DAY);
        await().untilAsserted(
                        () -> assertThat(KeptVolume.of(volume()).orElseThrow().until())
                                .isEqualTo(clock.instant().plus(DAY)));
        assertThat(awaitBound(claimAgain("shop"))).isEqualTo(volume);
    }

    @Test
    void theTimeFollowsTheSetting() {
        deleteTheClaim();
        restartWith(Duration.ofSeconds(1));
        await().untilAsserted(() ->
                assertThat(KeptVolume.of(volume()).orElseThrow().until()).isEqualTo(ManualClock.START.plusSeconds(1)));
        clock.advance(Duration.ofSeconds(1));
        binder.tell(new ReconcileLoop.Requested(volume)); // its timer may have been set after the jump
        awaitTheVolumesEnd();
    }

    @Test
    void aControlNodeWithoutTheSettingLeavesAKeptVolumeItsTime() {
        deleteTheClaim();
        testKit.stop(binder);
        binder = testKit.spawn(PersistentVolumeBinder.create(context));
        awaitBound(claim("shop", "later", ""));
        assertThat(KeptVolume.of(volume()).orElseThrow().until()).isEqualTo(ManualClock.START.plus(DAY));

        testKit.stop(binder);
        clock.advance(DAY);
        binder = testKit.spawn(PersistentVolumeBinder.create(context));
        awaitTheVolumesEnd();
    }

    @Test
    void theLongestTimeOfAllControlNodesCounts() {
        Map.of("c1", "999999", "c2", "7200")
                .forEach((name, seconds) -> cluster.create(Builders.node(name)
                        .label(NodeKeys.CONTROL_LABEL, "")
                        .with(node ->
                                node.withObject("/metadata/annotations").put(KeepTimes.VOLUMES_ANNOTATION, seconds))));
        restartWith(Duration.ZERO);
        ResourceKey later = awaitBound(claim("shop", "later", ""));
        await().until(() -> !cluster.existing(later)
                .metadata()
                .annotation(KeptVolume.NAMESPACE_UID)
                .isEmpty());

        assertThat(deleteTheClaim().until()).isEqualTo(ManualClock.START.plusSeconds(7200));
        assertThat(awaitBound(claimAgain("shop"))).isEqualTo(volume);
    }

    @Test
    void aStartWithoutTheSettingKeepsTheTimeOfItsNode() {
        cluster.create(Builders.node("c1")
                .label(NodeKeys.CONTROL_LABEL, "")
                .with(node -> node.withObject("/metadata/annotations").put(KeepTimes.VOLUMES_ANNOTATION, "7200")));
        testKit.stop(binder);
        binder = testKit.spawn(PersistentVolumeBinder.create(context, null, "c1"));
        assertThat(deleteTheClaim().until()).isEqualTo(ManualClock.START.plusSeconds(7200));
    }

    @Test
    void theStoredTimesOutliveTheirNodeUntilASettingLowersThem() {
        namespace("kube-system");
        KeepTimes times = new KeepTimes(Duration.ofHours(1), DAY);
        var recorder = testKit.spawn(KeepTimesRecorder.create(context, new KeepSettings(times.secrets(), DAY), "c1"));
        await().until(() -> KeepSettings.stored(cluster).equals(times));
        testKit.stop(recorder);
        testKit.stop(binder);

        binder = testKit.spawn(PersistentVolumeBinder.create(context, null, "c2"));
        assertThat(deleteTheClaim().until()).isEqualTo(ManualClock.START.plus(DAY));
        assertThat(KeepSettings.UNSET.toStore(cluster, "c2")).isEqualTo(times);

        KeepSettings lower = new KeepSettings(null, Duration.ZERO);
        assertThat(lower.inForce(cluster, "c2")).isEqualTo(times);
        testKit.spawn(KeepTimesRecorder.create(context, lower, "c2"));
        await().untilAsserted(() -> assertThat(KeepSettings.UNSET.inForce(cluster, "c3"))
                .isEqualTo(new KeepTimes(times.secrets(), Duration.ZERO)));
    }

    @Test
    void switchingItOffDeletesWhatIsKept() {
        deleteTheClaim();
        restartWith(Duration.ZERO);
        awaitTheVolumesEnd();
    }

    @Test
    void anotherNamespaceGetsNothingAndALaterOneOnlyByAssignment() {
        deleteTheClaim();
        namespace("other");
        awaitRefusal(claimAgain("other"));

        cluster.erase(namespace.key());
        String later = namespace("shop").header().uid();
        StoredObject again = claimAgain("shop");
        awaitRefusal(again);

        cluster.edit(volume, tree -> tree.withObject("/metadata/annotations").put(KeptVolume.NAMESPACE_UID, later));
        assertThat(awaitBound(again)).isEqualTo(volume);
    }

    @Test
    void theVolumeOfAPodsOwnClaimIsNotKept() {
        StoredObject scratch = claim("shop", "web-scratch", "");
        ResourceKey its = awaitBound(scratch);
        cluster.edit(
                scratch.key(),
                tree -> tree.withObject("/metadata")
                        .withArray("ownerReferences")
                        .add(Json.read(
                                "{\"apiVersion\": \"v1\", \"kind\": \"Pod\", \"name\": \"web\", \"uid\": \"u\"}")));
        cluster.erase(scratch.key());
        await().until(() -> cluster.find(its).isEmpty());
    }

    @Test
    void anExpiryThatHasNotSeenTheReturnDeletesNothing() {
        Volume kept = deleteTheClaim().volume();
        awaitBound(claimAgain("shop"));
        clock.advance(DAY);

        assertThat(decisions(cluster)
                        .keepOrDelete(kept)
                        .toCompletableFuture()
                        .join()
                        .failed())
                .isTrue();
        assertThat(volume().phase()).isEqualTo("Bound");
        assertThat(volume().object().header().terminating()).isFalse();
    }

    @Test
    void aReturnThatHasNotSeenTheExpiryBindsNothing() {
        cluster.edit(
                volume,
                tree -> tree.withObject("/metadata").putArray("finalizers").add("example.com/slow"));
        Volume kept = deleteTheClaim().volume();
        testKit.stop(binder);
        cluster.delete(volume);

        Claim again = now(claimAgain("shop"));
        assertThat(decisions(cluster)
                        .giveBack(again, List.of(kept))
                        .toCompletableFuture()
                        .join()
                        .failed())
                .isTrue();
        assertThat(volume().isFor(again)).isFalse();
    }

    @Test
    void afterARestoreTheTimeBeginsAgain() {
        Volume kept = deleteTheClaim().volume();
        testKit.stop(binder);
        clock.advance(DAY.multipliedBy(3));
        ChangeFeed restored = (ChangeFeed) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ChangeFeed.class},
                (proxy, method, arguments) ->
                        method.getName().equals("head") ? Era.SIZE : method.invoke(cluster, arguments));

        decisions(restored).keepOrDelete(kept).toCompletableFuture().join();
        assertThat(KeptVolume.of(volume()).orElseThrow().until())
                .isEqualTo(clock.instant().plus(DAY));
    }

    private KeptVolumes decisions(ChangeFeed feed) {
        return new KeptVolumes(
                new Controller.Context(cluster, feed, events, clock),
                new BindingWriter(context),
                DAY,
                () -> Duration.ZERO);
    }
}
