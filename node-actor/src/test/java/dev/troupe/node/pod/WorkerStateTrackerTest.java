package dev.troupe.node.pod;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.node.plan.PodAction;
import dev.troupe.node.plan.PodWorkerState;
import dev.troupe.node.plan.PodWorkerState.VolumeState;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WorkerStateTrackerTest {
    private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
    private static final PodAction MOUNT = new PodAction.MountVolumes();
    private static final PodAction START = new PodAction.StartContainer("main", 0, "sandbox", "image", null);

    private final WorkerStateTracker tracker = new WorkerStateTracker();

    private PodWorkerState seen() {
        return tracker.snapshot(Map.of());
    }

    private void mounted() {
        tracker.ended(MOUNT, new Outcome.Mounted(Map.of("v", Path.of("/v"))), 1, NOW);
    }

    @Test
    void whatChangesWhileVolumesAreWrittenIsWrittenToo() {
        tracker.begun(MOUNT);
        tracker.referencesChanged();
        mounted();
        assertThat(seen().volumes()).isEqualTo(VolumeState.NOT_MOUNTED);
        tracker.begun(MOUNT);
        mounted();
        assertThat(seen().volumes()).isEqualTo(VolumeState.MOUNTED);
    }

    @Test
    void whatChangesDuringAnUpdateIsWrittenAtOnceWhileContainersMayStart() {
        PodAction update = new PodAction.UpdateVolumes();
        mounted();
        tracker.begun(update);
        tracker.referencesChanged();
        assertThat(seen().volumes()).isEqualTo(VolumeState.MOUNTED);
        tracker.ended(update, new Outcome.Done(), 1, NOW);
        assertThat(seen().failures()).isEmpty();
        tracker.begun(update);
        tracker.ended(update, new Outcome.Done(), 1, NOW);
        assertThat(seen().failures())
                .containsExactly(Map.entry(update.failureKey(), new PodWorkerState.Retry(0, NOW.plusSeconds(60))));
    }

    @Test
    void mountThatFailedForWantOfWhatHasComeSinceDoesNotWait() {
        tracker.begun(MOUNT);
        tracker.referencesChanged();
        tracker.ended(MOUNT, new Outcome.Failed("configmap \"a\" not found"), 1, NOW);
        assertThat(seen().failures()).isEmpty();
        tracker.begun(MOUNT);
        tracker.ended(MOUNT, new Outcome.Failed("configmap \"a\" not found"), 1, NOW);
        assertThat(seen().failures()).containsOnlyKeys(PodAction.VOLUMES);
    }

    @Test
    void containerThatFailedForWantOfWhatHasComeSinceDoesNotWait() {
        Outcome failed = new Outcome.StartFailed("CreateContainerConfigError", "configmap \"a\" not found");
        tracker.begun(START);
        tracker.referencesChanged();
        tracker.ended(START, failed, 1, NOW);
        assertThat(seen().startFailures()).isEmpty();
        tracker.begun(START);
        tracker.ended(START, failed, 2, NOW);
        assertThat(seen().startFailures()).containsOnlyKeys("main");
    }
}
