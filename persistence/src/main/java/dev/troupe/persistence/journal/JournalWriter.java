package dev.troupe.persistence.journal;

import dev.troupe.api.Failures;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes for all persistent actors of this node. One thread stores all writes that arrived during the last commit as one batch:
 * one fsync for many actors.
 */
public final class JournalWriter implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(JournalWriter.class);

    /**
     * A batch waits for more writes as long as the last commit took, because a write that just misses it would wait
     * that long. These two constants bound that wait.
     */
    private static final long LEAST_WAIT_NANOS = 2_000_000;

    private static final long MAX_WAIT_NANOS = 30_000_000;

    private final WriteBatches queue;
    private final Thread thread;

    /** Held during each batch. Fair, because the writer would otherwise take it again at once. */
    private final Lock storing = new ReentrantLock(true);

    private volatile BatchStore store;
    private volatile boolean open = true;
    private int inProgress;
    private long began;
    private long took;

    /** Creates the next store. */
    @FunctionalInterface
    public interface Successor {
        BatchStore open() throws IOException, SQLException;
    }

    /**
     * @param maxBatchRows the maximum number of rows in a batch, unless a single job has more
     */
    public JournalWriter(BatchStore store, int maxBatchRows) {
        this.store = store;
        this.queue = new WriteBatches(maxBatchRows);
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

    /** Why writes fail without an attempt; otherwise null. */
    public JournalException.@Nullable Unavailable outage() {
        return store.outage();
    }

    /** Replaces the store between two batches. Writes wait meanwhile. After a failure the present store stays. */
    public void continueWith(Successor successor) throws IOException, SQLException {
        storing.lock();
        try {
            BatchStore before = store;
            store = successor.open();
            before.close();
        } finally {
            storing.unlock();
        }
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
                batch = queue.take(inProgress, Math.clamp(took, LEAST_WAIT_NANOS, MAX_WAIT_NANOS));
                write(batch);
            } catch (InterruptedException e) {
                WriteJob.fail(batch, new JournalException.Unavailable("this node is stopping", true));
                break;
            } catch (RuntimeException e) {
                LOG.error("the journal's writer failed", e);
                WriteJob.fail(batch, new JournalException.Unavailable(Failures.text(e), true));
            }
        }
        store.close();
        failRest();
    }

    private void write(List<WriteJob> batch) throws InterruptedException {
        storing.lock();
        try {
            JournalMetrics.begins(queue.size());
            began = System.nanoTime();
            store.write(batch, this::committed);
        } finally {
            storing.unlock();
        }
    }

    private void committed(List<WriteJob> jobs) {
        long now = System.nanoTime();
        JournalMetrics.committed(
                jobs.stream().mapToInt(job -> job.rows().size()).sum(), now - began);
        took = now - began;
        began = now;
        inProgress = jobs.size() + queue.size();
    }

    private void failRest() {
        WriteJob.fail(queue.clear(), new JournalException.Unavailable("this node is stopping", false));
    }
}
