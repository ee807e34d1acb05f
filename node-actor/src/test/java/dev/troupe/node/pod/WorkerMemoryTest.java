package dev.troupe.node.pod;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.node.plan.PodAction;
import dev.troupe.node.plan.PodWorkerState;
import dev.troupe.node.plan.PodWorkerState.VolumeState;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WorkerMemoryTest {
    private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
    private static final PodAction MOUNT = new PodAction.MountVolumes();
    private static final PodAction START = new PodAction.StartContainer("main", 0, "sandbox", "image", null);

    private final WorkerMemory memory = new WorkerMemory();

    private PodWorkerState seen() {
        return memory.snapshot(Map.of());
    }

    private void mounted() {
        memory.ended(MOUNT, new Outcome.Mounted(Map.of("v", Path.of("/v"))), 1, NOW);
    }

    @Test
    void whatChangesWhileVolumesAreWrittenIsWrittenToo() {
        memory.begun(MOUNT);
        memory.referencesChanged();
        mounted();
        assertThat(seen().volumes()).isEqualTo(VolumeState.NOT_MOUNTED);
        memory.begun(MOUNT);
        mounted();
        assertThat(seen().volumes()).isEqualTo(VolumeState.MOUNTED);
    }

    @Test
    void whatChangesDuringAnUpdateIsWrittenAtOnceWhileContainersMayStart() {
        PodAction update = new PodAction.UpdateVolumes();
        mounted();
        memory.begun(update);
        memory.referencesChanged();
        assertThat(seen().volumes()).isEqualTo(VolumeState.MOUNTED);
        memory.ended(update, new Outcome.Done(), 1, NOW);
        assertThat(seen().failures()).isEmpty();
        memory.begun(update);
        memory.ended(update, new Outcome.Done(), 1, NOW);
        assertThat(seen().failures())
                .containsExactly(Map.entry(update.failureKey(), new PodWorkerState.Retry(0, NOW.plusSeconds(60))));
    }

    @Test
    void mountThatFailedForWantOfWhatHasComeSinceDoesNotWait() {
        memory.begun(MOUNT);
        memory.referencesChanged();
        memory.ended(MOUNT, new Outcome.Failed("configmap \"a\" not found"), 1, NOW);
        assertThat(seen().failures()).isEmpty();
        memory.begun(MOUNT);
        memory.ended(MOUNT, new Outcome.Failed("configmap \"a\" not found"), 1, NOW);
        assertThat(seen().failures()).containsOnlyKeys(PodAction.VOLUMES);
    }

    @Test
    void containerThatFailedForWantOfWhatHasComeSinceDoesNotWait() {
        Outcome failed = new Outcome.StartFailed("CreateContainerConfigError", "configmap \"a\" not found");
        memory.begun(START);
        memory.referencesChanged();
        memory.ended(START, failed, 1, NOW);
        assertThat(seen().startFailures()).isEmpty();
        memory.begun(START);
        memory.ended(START, failed, 2, NOW);
        assertThat(seen().startFailures()).containsOnlyKeys("main");
    }
}
