package dev.troupe.persistence.journal;

import dev.troupe.protocol.object.LargeWork;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Collects the writes for the next commit. A commit costs far more processor time than one of its rows, so few large
 * batches are better than many small ones.
 *
 * <p>Clients that have just received their responses are likely to write again. So a batch waits a moment until it has as
 * many writes as were in progress at the end of the last commit. A single client never waits, and neither does the
 * first write after a pause.
 */
final class WriteBatches {
    /** Further large writes wait for the next batch, so that small ones can pass them. */
    private static final int MAX_LARGE_BYTES = 512 * 1024;

    private final Lock lock = new ReentrantLock();
    private final Condition enough = lock.newCondition();
    private final Queue<WriteJob> jobs = new ArrayDeque<>();
    private final int maxRows;

    /** The number of jobs for which the writer waits. */
    private int wanted = 1;

    /**
     * @param maxRows the maximum number of rows in a batch, unless a single job has more
     */
    WriteBatches(int maxRows) {
        this.maxRows = maxRows;
    }

    void add(WriteJob job) {
        lock.lock();
        try {
            jobs.add(job);
            if (jobs.size() >= wanted) {
                enough.signal();
            }
        } finally {
            lock.unlock();
        }
    }

    int size() {
        lock.lock();
        try {
            return jobs.size();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Waits for the next batch, which is never empty.
     *
     * @param expected the number of jobs that were in progress at the end of the last commit
     * @param waitNanos how long it waits for them at most
     */
    List<WriteJob> take(int expected, long waitNanos) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            wanted = Math.min(expected, maxRows);
            for (long left = waitNanos; left > 0 && jobs.size() < wanted; ) {
                left = enough.awaitNanos(left);
            }
            wanted = 1;
            while (jobs.isEmpty()) {
                enough.await();
            }
            return poll();
        } finally {
            lock.unlock();
        }
    }

    /** Removes all jobs. */
    List<WriteJob> clear() {
        lock.lock();
        try {
            List<WriteJob> all = List.copyOf(jobs);
            jobs.clear();
            return all;
        } finally {
            lock.unlock();
        }
    }

    /** Removes the oldest jobs that fit into a batch. The jobs of one persistence id keep their order. */
    private List<WriteJob> poll() {
        List<WriteJob> batch = new ArrayList<>();
        Set<String> postponed = new HashSet<>();
        int rows = 0;
        long largeBytes = 0;
        for (Iterator<WriteJob> waiting = jobs.iterator(); rows < maxRows && waiting.hasNext(); ) {
            WriteJob job = waiting.next();
            long bytes = job.bytes();
            boolean isLarge = bytes > LargeWork.BYTES;
            if ((isLarge && largeBytes >= MAX_LARGE_BYTES) || postponed.contains(job.persistenceId())) {
                postponed.add(job.persistenceId());
            } else {
                waiting.remove();
                batch.add(job);
                rows += job.rows().size();
                largeBytes += isLarge ? bytes : 0;
            }
        }
        return batch;
    }
}
