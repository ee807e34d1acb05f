package dev.troupe.persistence.journal;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * An atomic write of one persistent actor.
 *
 * @param rows the rows to write, which have one persistence id and are in sequence
 * @param done completes after the commit, or fails with a {@link JournalException}
 */
public record WriteJob(List<PendingRow> rows, CompletableFuture<Void> done) {
    public WriteJob(List<PendingRow> rows) {
        this(rows, new CompletableFuture<>());
    }

    /** Fails it, because its sequence number is not the next one of its name. */
    public void refuse() {
        done.completeExceptionally(
                new JournalException.Refused(persistenceId(), rows.getFirst().sequenceNumber()));
    }

    /** Fails those of these jobs that are not completed. */
    public static void fail(List<WriteJob> jobs, JournalException why) {
        jobs.forEach(job -> job.done().completeExceptionally(why));
    }

    public String persistenceId() {
        return rows.getFirst().persistenceId();
    }

    /** The size of its rows' payloads. */
    long bytes() {
        return rows.stream().mapToLong(row -> row.payload().length).sum();
    }
}
