package dev.troupe.storage.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.volume.copy.VolumeCopy;
import dev.troupe.protocol.volume.copy.VolumeHome;
import dev.troupe.protocol.volume.copy.VolumePlace;
import dev.troupe.protocol.volume.copy.VolumePolicy;
import dev.troupe.storage.plan.VolumeContent;
import dev.troupe.storage.snapshot.plan.ScheduleSteps;
import dev.troupe.storage.snapshot.plan.SnapshotView;
import dev.troupe.storage.snapshot.plan.StorageStep;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SnapshotScheduleControllerTest {
    private final SnapshotCluster cluster = new SnapshotCluster();
    private final ResourceKey claim = cluster.usedClaim();

    @AfterEach
    void stop() {
        cluster.close();
    }

    /** Lets time pass, and changes the claim in place of the timer. */
    private void pass(int minutes) {
        cluster.clock.advance(Duration.ofMinutes(minutes));
        cluster.annotate(claim, "time", cluster.clock.instant().toString());
    }

    private void awaitSnapshots(String... names) {
        await().untilAsserted(() -> assertThat(cluster.objects.committed(SnapshotView.RESOURCE))
                .extracting(snapshot -> snapshot.key().name().replace("data-20260101-", ""))
                .containsExactly(names));
    }

    private StorageStep nextStep() {
        return ScheduleSteps.of(cluster.objects.existing(claim), new FeedObjects(cluster.objects, _ -> {}))
                .orElseThrow()
                .next(cluster.clock.instant());
    }

    private void answer(String time, String phase) {
        ResourceKey snapshot = new ResourceKey(SnapshotView.RESOURCE, "shop", "data-20260101-" + time);
        ResourceKey copy = cluster.answer(cluster.awaitCopy(), phase, "");
        assertThat(cluster.field(copy, "/spec/expendable")).isEqualTo("true");
        if (phase.equals("Ready")) {
            cluster.awaitField(snapshot, "/status/readyToUse", "true");
        } else if (phase.equals("Lost")) {
            cluster.awaitField(snapshot, "/status/error/message", "local.troupe.dev: the copy on the node n1 is lost");
        }
    }

    @Test
    void keepsTheNewestReadyOnesAndThoseOfOthers() {
        cluster.installApi();
        cluster.snapshot("mine", "source: {persistentVolumeClaimName: data}");
        cluster.answer(cluster.awaitCopy(), "Ready", "");
        cluster.annotate(claim, VolumePolicy.SNAPSHOTS, "every=10m,keep=2");
        answer("000000", "Ready");
        assertThat(VolumeHome.wantsPool(
                        cluster.objects.existing(cluster.volumeOf(claim)).view()))
                .isTrue();
        pass(10);
        answer("001000", "Lost");
        assertThat(nextStep()).isEqualTo(new StorageStep.Wait(Duration.ofMinutes(10)));
        pass(10);
        answer("002000", "Ready");
        awaitSnapshots("000000", "002000", "mine");
        pass(10);
        answer("003000", "Copying");
        pass(30);
        assertThat(nextStep()).isEqualTo(new StorageStep.Wait(Duration.ofMinutes(30)));
        pass(30);
        answer("013000", "Ready");
        awaitSnapshots("002000", "013000", "mine");

        cluster.annotate(claim, VolumePolicy.SNAPSHOTS, "hourly");
        cluster.awaitEvent("VolumePolicyIgnored", "every=1h,keep=24");
        pass(10);
        answer("014000", "Ready");
        awaitSnapshots("013000", "014000", "mine");
        cluster.annotate(claim, VolumePolicy.SNAPSHOTS, "off");
        assertThat(nextStep()).isEqualTo(StorageStep.NOTHING);
    }

    @Test
    void theScheduleOfAClassWaitsForTheApiAndPoolsNewVolumes() {
        cluster.annotate(
                ResourceKey.clusterScoped(Resources.STORAGE_CLASSES, "standard"),
                VolumePolicy.SNAPSHOTS,
                "every=1h,keep=1");
        cluster.awaitEvent("VolumePolicyIgnored", "lacks the definition");
        ResourceKey unused = cluster.claim("unused", "n2", "1Gi", "");
        cluster.awaitField(unused, "/status/phase", "Bound");
        assertThat(VolumeHome.wantsPool(
                        cluster.objects.existing(cluster.volumeOf(unused)).view()))
                .isTrue();
        cluster.installApi();
        answer("000000", "Ready");
        awaitSnapshots("000000");
    }

    @Test
    void keepsFiveSnapshotsOfUndo() {
        cluster.installApi();
        for (int i = 0; i < 6; i++) {
            cluster.create(SnapshotView.RESOURCE, """
                    {apiVersion: snapshot.storage.k8s.io/v1, kind: VolumeSnapshot,
                     metadata: {namespace: shop, name: u%d, labels: {local.troupe.dev/created-by: undo}},
                     spec: {source: {persistentVolumeClaimName: data}}}""".formatted(i));
            cluster.answer(cluster.awaitCopy(), "Ready", "");
            pass(1);
        }
        awaitSnapshots("u1", "u2", "u3", "u4", "u5");
    }

    private void awaitReady(int count) {
        await().untilAsserted(() -> assertThat(cluster.objects.committed(SnapshotView.RESOURCE))
                .hasSize(count)
                .allMatch(snapshot -> snapshot.view().at("/status/readyToUse").asBoolean()));
    }

    private List<VolumeCopy> awaitGroup(int size) {
        return await().until(
                        () -> cluster.objects.committed(Resources.VOLUME_COPIES).stream()
                                .map(copy -> new VolumeCopy(copy.view()))
                                .filter(copy -> copy.phase() == VolumeCopy.Phase.PENDING && !copy.isToBeDiscarded())
                                .toList(),
                        all -> all.size() == size
                                && all.stream()
                                        .allMatch(copy -> copy.groupSize() == size
                                                && copy.groupName()
                                                        .equals(all.getFirst().groupName())));
    }

    @Test
    void theSnapshotsOfAPodAreOneGroupThatWaitsForNoMissingMember() {
        ResourceKey log = cluster.claim("log", "n1", "1Gi", "");
        cluster.awaitField(log, "/status/phase", "Bound");
        cluster.annotate(cluster.volumeOf(log), VolumeContent.KEY, VolumeContent.CREATED);
        ResourceKey pod = cluster.create(Resources.PODS, """
                {apiVersion: v1, kind: Pod, metadata: {namespace: shop, name: db}, spec: {containers: [{name: c, image: i}], volumes: [
                  {name: a, persistentVolumeClaim: {claimName: data}}, {name: b, persistentVolumeClaim: {claimName: log}}]}}""");
        cluster.annotate(claim, VolumePolicy.SNAPSHOTS, "every=10m,keep=2");
        cluster.awaitEvent("VolumePolicyIncomplete", "the claim log");
        cluster.annotate(log, VolumePolicy.SNAPSHOTS, "every=1h,keep=2");
        cluster.installApi();
        awaitGroup(2).forEach(copy -> cluster.answer(VolumeCopy.key(copy.name()), "Ready", ""));
        cluster.objects.erase(pod);
        awaitReady(2);
        pass(10);
        for (String name : List.of("data", "log")) {
            VolumeCopy copy = awaitGroup(2).stream()
                    .filter(member -> member.claim().endsWith(name))
                    .findFirst()
                    .orElseThrow();
            cluster.objects.delete(new ResourceKey(SnapshotView.RESOURCE, "shop", name + "-20260101-001000"));
            cluster.awaitField(VolumeCopy.key(copy.name()), "/spec/discard", "true");
        }
        awaitGroup(2);
        pass(1);
        cluster.annotate(log, VolumePolicy.SNAPSHOTS, "off");
        assertThat(awaitGroup(1)).map(VolumeCopy::claim).containsExactly("shop/data");
        cluster.answer(VolumeCopy.key(awaitGroup(1).getFirst().name()), "Ready", "");
        awaitReady(3);
        pass(1);
        cluster.annotate(log, VolumePolicy.SNAPSHOTS, "every=10m,keep=2");
        awaitGroup(2);
        pass(10);
        cluster.objects.delete(log);
        assertThat(awaitGroup(1)).map(VolumeCopy::claim).containsExactly("shop/data");
    }

    @Test
    void thePoolIsTheDefault() {
        String pool = "/metadata/annotations/local.troupe.dev~1pool";
        ResourceKey early = cluster.claim("early", "n1", "1Gi", "");
        cluster.awaitField(early, "/status/phase", "Bound");
        cluster.awaitField(cluster.volumeOf(early), pool, "true");
        cluster.annotate(early, VolumeHome.POOL, "False");
        cluster.awaitField(cluster.volumeOf(early), pool, "");
    }

    @Test
    void aVolumeShowsItsPlaceAndItsClaimHearsOfAWrongOne() {
        String place = "/metadata/annotations/local.troupe.dev~1place";
        ResourceKey claim = cluster.claim("leaving", "n1", "1Gi", "");
        cluster.awaitField(claim, "/status/phase", "Bound");
        ResourceKey volume = cluster.volumeOf(claim);
        ResourceKey node = ResourceKey.clusterScoped(Resources.NODES, "n1");
        cluster.annotate(node, VolumePlace.NODE_KEY, volume.name() + " btrfs resting");
        cluster.awaitField(volume, place, "btrfs");
        assertThat(cluster.events.messages("VolumeNotInPlace")).isEmpty();

        cluster.annotate(claim, VolumeHome.POOL, "false");
        cluster.awaitEvent("VolumeNotInPlace", "still lies in the pool");
        cluster.annotate(node, VolumePlace.NODE_KEY, volume.name() + " btrfs migrating");
        cluster.awaitField(volume, place, "migrating");
        cluster.annotate(node, VolumePlace.NODE_KEY, volume.name() + " plain resting");
        cluster.awaitField(volume, place, "plain");
    }
}
