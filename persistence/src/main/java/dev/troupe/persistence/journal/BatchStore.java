package dev.troupe.persistence.journal;

import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Where the journal's writer stores its batches: directly in the database, or through the replicated log. */
public interface BatchStore extends AutoCloseable {
    /**
     * Stores the jobs, passes their rows to this node's memory, and then completes or fails each job. Called by one thread.
     *
     * @param committed receives jobs after their commit, before they are completed
     */
    void write(List<WriteJob> batch, Consumer<List<WriteJob>> committed) throws InterruptedException;

    /** Why writes fail without an attempt; otherwise null. */
    JournalException.@Nullable Unavailable outage();

    @Override
    void close();
}
