package dev.troupe.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.troupe.backup.store.BackupTarget;
import dev.troupe.host.process.Subprocess;
import dev.troupe.protocol.volume.copy.VolumeBlocks;
import dev.troupe.testkit.ManualClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restores and checks of volumes beside prunes, with the real restic. Of the two backups, the first may expire. */
class ITVolumeLocks {
    private static final int BLOCKS = 64;
    private static final Instant LATER = ManualClock.START.plusSeconds(60);
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private Path directory;
    private BackupTarget place;
    private Restic restic;
    private VolumeRepository volumes;
    private VolumeBackup first;

    @BeforeEach
    void makeTwoBackups(@TempDir Path temporary) throws IOException {
        directory = temporary;
        place = BackupTarget.of(Files.createDirectory(directory.resolve("target")));
        restic = new Restic(place, VolumeRepository.DIRECTORY, BackupKey.random(), Optional.empty());
        volumes = new VolumeRepository(place.open(), restic);
        Files.createFile(directory.resolve("empty"));
        volumes.create();
        backUp(1);
        backUp(2);
        first = volumes.list().getFirst();
    }

    private static RandomBlocks content(int seed) {
        return new RandomBlocks(seed, (long) BLOCKS * VolumeBlocks.BLOCK_BYTES, IntStream.range(0, BLOCKS));
    }

    private void backUp(int second) throws IOException {
        Instant time = ManualClock.START.plusSeconds(second);
        volumes.add(ITVolumeArchive.copy("pv", ""), content(second), time, directory.resolve("empty"));
    }

    private List<String> locks() throws IOException {
        return place.open().list(VolumeRepository.DIRECTORY + "/locks", "");
    }

    private static void assertIsFirstBackup(VolumeBlocks blocks) throws IOException {
        byte[] block = new byte[VolumeBlocks.BLOCK_BYTES];
        blocks.get(BLOCKS - 1, block);
        assertThat(block).isEqualTo(content(1).block(BLOCKS - 1));
    }

    private void assertImportsFirstBackup() throws IOException {
        volumes.read(first, directory.resolve("imported"));
        byte[] all = Files.readAllBytes(directory.resolve("imported"));
        assertThat(Arrays.copyOf(all, VolumeBlocks.BLOCK_BYTES))
                .isEqualTo(content(1).block(0));
    }

    /** Waits until a restic of this test runs a command. */
    private ProcessHandle running(String command) {
        return await().atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(10))
                .until(
                        () -> ProcessHandle.current()
                                .children()
                                .filter(child ->
                                        child.info().commandLine().orElse("").matches("\\S*restic " + command + " .*"))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    /** Starts a command that holds the lock of a prune while it waits for its input. */
    private ResticPipe lockExclusively() throws IOException {
        ResticPipe pipe = restic.start(List.of("key", "passwd"));
        await().atMost(TIMEOUT).until(() -> locks().stream().anyMatch(name -> name.matches("[0-9a-f]{64}")));
        return pipe;
    }

    private void leaveLockOfCrashedPrune() throws IOException {
        try (ResticPipe _ = lockExclusively()) {
            ProcessHandle holder = running("key");
            holder.destroyForcibly();
            await().atMost(TIMEOUT).until(() -> !holder.isAlive());
        }
        assertThat(locks()).hasSize(1);
    }

    @Test
    void aRestoreStopsPrunesButNoBackupsAndLeavesNoLockWhenItIsGivenUp() throws IOException {
        try (VolumeBlocks blocks = volumes.open(first)) {
            assertThatThrownBy(() -> volumes.expire(LATER)).hasMessageContaining("already locked");
            backUp(3);
            assertIsFirstBackup(blocks);
        }
        volumes.open(first).close();

        assertThat(locks()).isEmpty();
        volumes.expire(LATER);
        assertThat(volumes.list()).hasSize(1);
    }

    @Test
    void aCheckStopsPrunesButNoBackups() throws Exception {
        FutureTask<Boolean> check = new FutureTask<>(() -> {
            volumes.check();
            return true;
        });
        Thread.ofPlatform().start(check);
        String pid = Long.toString(running("check").pid());
        Subprocess.output("bash", "-c", "kill -STOP " + pid);
        try {
            assertThatThrownBy(() -> volumes.expire(LATER)).hasMessageContaining("already locked");
            backUp(3);
        } finally {
            Subprocess.output("bash", "-c", "kill -CONT " + pid);
        }

        assertThat(check).succeedsWithin(TIMEOUT);
        assertThat(locks()).isEmpty();
    }

    @Test
    void theLockOfACrashedPruneStopsNeitherBackupsNorTheLockOfARestore() throws IOException {
        leaveLockOfCrashedPrune();
        volumes.requireWritable();
        backUp(3);

        leaveLockOfCrashedPrune();
        try (VolumeBlocks blocks = volumes.open(first)) {
            assertThatThrownBy(() -> volumes.expire(LATER)).hasMessageContaining("already locked");
            assertIsFirstBackup(blocks);
        }
    }

    @Test
    void aRestoreDoesNotWaitForAnotherLock() throws IOException {
        try (ResticPipe _ = lockExclusively()) {
            assertImportsFirstBackup();
        }
    }

    @Test
    void aReadOnlyTargetIsRestoredAndCheckedDespiteAStaleLock() throws IOException {
        leaveLockOfCrashedPrune();
        Subprocess.output("mount", "--bind", "-o", "ro", place.text(), place.text());
        try {
            assertImportsFirstBackup();
            volumes.check();
        } finally {
            Subprocess.output("umount", "--lazy", place.text());
        }
    }

    @Test
    void aFailedReadIsRepeatedOnlyAfterAPrune() throws IOException {
        AtomicInteger attempts = new AtomicInteger();
        Restic.Call<String> read = () -> {
            if (attempts.incrementAndGet() == 1) {
                volumes.expire(LATER);
                throw new IOException("a file has vanished");
            }
            backUp(3);
            throw new IOException("a file is damaged");
        };

        assertThatThrownBy(() -> new VolumeReads(place.open(), restic).repeatedAfterPrune(read))
                .hasMessage("a file is damaged");
        assertThat(attempts).hasValue(2);
    }
}
