package dev.troupe.persistence.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class WriteBatchesTest {
    private static final long DAY = Duration.ofDays(1).toNanos();

    private final WriteBatches patient = new WriteBatches(3);

    private static WriteJob add(WriteBatches batches) {
        return add(batches, "id", 0);
    }

    private static WriteJob add(WriteBatches batches, String id, int bytes) {
        WriteJob job = new WriteJob(List.of(new PendingRow(id, 1, "", 0, "", 0, "", new byte[bytes], "event")));
        batches.add(job);
        return job;
    }

    private static FutureTask<List<WriteJob>> taking(
            WriteBatches batches, int expected, long nanos, Thread.State waiting) {
        FutureTask<List<WriteJob>> batch = new FutureTask<>(() -> batches.take(expected, nanos));
        Thread writer = Thread.ofPlatform().daemon().start(batch);
        await().until(() -> writer.getState() == waiting);
        return batch;
    }

    @Test
    void aSingleClientNeverWaits() throws Exception {
        WriteJob job = add(patient);
        assertThat(patient.take(1, DAY)).containsExactly(job);
    }

    @Test
    void waitsForTheExpectedWrites() throws Exception {
        WriteJob first = add(patient);
        FutureTask<List<WriteJob>> batch = taking(patient, 2, DAY, Thread.State.TIMED_WAITING);
        WriteJob second = add(patient);
        assertThat(batch.get()).containsExactly(first, second);
    }

    @Test
    void aFullBatchDoesNotWaitAndLeavesTheRest() throws Exception {
        List<WriteJob> jobs = List.of(add(patient), add(patient), add(patient), add(patient));
        assertThat(patient.take(100, DAY)).isEqualTo(jobs.subList(0, 3));
        assertThat(patient.size()).isOne();
    }

    @Test
    void theFirstWriteAfterAPauseIsTakenAlone() throws Exception {
        WriteBatches batches = new WriteBatches(3);
        FutureTask<List<WriteJob>> batch = taking(batches, 3, 1, Thread.State.WAITING);
        WriteJob job = add(batches);
        assertThat(batch.get()).containsExactly(job);
    }

    @Test
    void smallWritesPassLargeOnesOfOthers() throws Exception {
        WriteBatches batches = new WriteBatches(100);
        WriteJob first = add(batches, "a", 1_000_000);
        WriteJob second = add(batches, "b", 1_000_000);
        WriteJob afterSecond = add(batches, "b", 10);
        WriteJob small = add(batches, "c", 10);

        assertThat(batches.take(1, DAY)).containsExactly(first, small);
        assertThat(batches.take(1, DAY)).containsExactly(second, afterSecond);
    }
}
