package dev.troupe.persistence.journal;

import dev.troupe.api.Failures;
import dev.troupe.persistence.database.Database;
import dev.troupe.persistence.encryption.RowCipher;
import dev.troupe.persistence.journal.AppendTransaction.RowRefused;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.trace.Tracing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes for all persistent actors of this node. One thread commits all writes that arrived during the last transaction
 * as one batch: one fsync for many actors. After the commit it sets the revisions of the events, passes the batch to
 * the listener, and only then acknowledges.
 */
public final class JournalWriter implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(JournalWriter.class);

    /** During an outage writes fail immediately, and this is the interval of attempts to reconnect. */
    private static final long RECONNECT_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private static final Duration BATCH_WAIT = Duration.ofMillis(2);

    private final WriteBatches queue;
    private final AppendTransaction transaction;
    private final CommitListener listener;
    private final Thread thread;
    private volatile boolean open = true;
    private int inProgress;
    private volatile long notBefore;
    private volatile JournalException.@Nullable Unavailable lastFailure;

    /**
     * @param maxBatchRows the maximum number of rows in a transaction, unless a single job has more
     */
    public JournalWriter(
            Database database, RowCipher cipher, Continuity continuity, int maxBatchRows, CommitListener listener) {
        this.transaction = new AppendTransaction(database, cipher, continuity);
        this.queue = new WriteBatches(maxBatchRows, BATCH_WAIT);
        this.listener = listener;
        this.thread = Thread.ofPlatform().daemon().name("troupe-journal").start(this::run);
    }

    /** Queues a write. */
    public void submit(WriteJob job) {
        queue.add(job);
        if (!open) {
            failRest();
        }
    }

    /** The number of writes that wait for the next batch. */
    public int waiting() {
        return queue.size();
    }

    /** Why writes fail without an attempt, between two attempts to reconnect; otherwise null. */
    public JournalException.@Nullable Unavailable outage() {
        JournalException.Unavailable recent = lastFailure;
        return recent != null && System.nanoTime() - notBefore < 0 ? recent : null;
    }

    /** Finishes the batch in progress and fails the others. */
    @Override
    public void close() {
        open = false;
        thread.interrupt();
    }

    private void run() {
        while (open) {
            List<WriteJob> batch = List.of();
            try {
                batch = queue.take(inProgress);
                write(batch);
            } catch (InterruptedException e) {
                break; // closed
            } catch (RuntimeException e) {
                LOG.error("the journal's writer failed", e);
                JournalException failure = new JournalException.Unavailable(Failures.text(e), true);
                batch.forEach(job -> job.done().completeExceptionally(failure));
            }
        }
        transaction.close();
        failRest();
    }

    private void write(List<WriteJob> batch) {
        JournalException.Unavailable outage = outage();
        if (outage != null) {
            fail(batch, outage);
            return;
        }
        try {
            commit(batch);
        } catch (RowRefused e) {
            writeOneByOne(batch);
        } catch (JournalException.Unavailable e) {
            unavailable(batch, e);
        }
    }

    /** Finds the rows that the database refuses; the others are written. */
    private void writeOneByOne(List<WriteJob> batch) {
        Set<String> refused = new HashSet<>();
        for (int i = 0; i < batch.size(); i++) {
            WriteJob job = batch.get(i);
            String id = job.persistenceId();
            if (refused.contains(id)) {
                // Later writes of a stale incarnation must not be stored without its earlier ones.
                job.done()
                        .completeExceptionally(new JournalException.Refused(
                                id, job.rows().getFirst().sequenceNumber()));
                continue;
            }
            try {
                commit(List.of(job));
            } catch (RowRefused e) {
                refused.add(id);
                job.done()
                        .completeExceptionally(
                                e.keyExists()
                                        ? new JournalException.Refused(
                                                id, job.rows().getFirst().sequenceNumber())
                                        : new JournalException.Unwritable(id, Failures.text(e)));
            } catch (JournalException.Unavailable e) {
                unavailable(List.of(job), e);
                fail(batch.subList(i + 1, batch.size()), new JournalException.Unavailable("it does not answer", false));
                return;
            }
        }
    }

    private void commit(List<WriteJob> jobs) throws RowRefused {
        List<PendingRow> rows = new ArrayList<>();
        for (WriteJob job : jobs) {
            rows.addAll(job.rows());
        }
        JournalMetrics.begins(queue.size());
        long began = System.nanoTime();
        long head = transaction.append(rows);
        JournalMetrics.committed(rows.size(), System.nanoTime() - began);
        inProgress = jobs.size() + queue.size();
        lastFailure = null;
        Failpoints.afterCommit();
        long first = head - rows.size() + 1;
        List<CommittedRow> committed = new ArrayList<>(rows.size());
        for (int i = 0; i < rows.size(); i++) {
            PendingRow row = rows.get(i);
            if (row.event() instanceof JournalEntry entry) {
                entry.committedAt(first + i);
                Tracing.committed(first + i, entry.traceparent());
            }
            committed.add(CommittedRow.of(row, first + i));
        }
        listener.committed(committed, () -> stored(rows, first));
        for (WriteJob job : jobs) {
            job.done().complete(null);
        }
    }

    private static List<Row> stored(List<PendingRow> rows, long first) {
        List<Row> stored = new ArrayList<>(rows.size());
        for (int i = 0; i < rows.size(); i++) {
            stored.add(rows.get(i).committedAt(first + i));
        }
        return stored;
    }

    private void unavailable(List<WriteJob> jobs, JournalException.Unavailable why) {
        notBefore = System.nanoTime() + RECONNECT_NANOS;
        // Nothing of later batches is sent, whatever the outcome of the failed one.
        lastFailure = why.undecided() ? new JournalException.Unavailable("it does not answer", false) : why;
        fail(jobs, why);
    }

    private static void fail(List<WriteJob> jobs, JournalException why) {
        jobs.forEach(job -> job.done().completeExceptionally(why));
    }

    private void failRest() {
        fail(queue.poll(Integer.MAX_VALUE), new JournalException.Unavailable("this node is stopping", false));
    }
}
