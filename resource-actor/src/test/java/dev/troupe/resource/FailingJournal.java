package dev.troupe.resource;

import dev.troupe.protocol.journal.EntityJournal;
import dev.troupe.protocol.journal.JournalEntry;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/** A journal in memory that fails on request. */
final class FailingJournal implements EntityJournal {
    final AtomicBoolean failNextWrite = new AtomicBoolean();
    final AtomicBoolean failNextRead = new AtomicBoolean();

    /** Whether it takes every name for a new one. */
    final AtomicBoolean assumesNew = new AtomicBoolean();

    /** Ends each successful write. */
    volatile CompletableFuture<Void> acknowledgement = CompletableFuture.completedFuture(null);

    private final Map<String, LastEntry> last = new ConcurrentHashMap<>();
    private final AtomicLong revision = new AtomicLong();

    @Override
    public CompletionStage<LastEntry> last(String path) {
        return failNextRead.getAndSet(false)
                ? CompletableFuture.failedFuture(new IOException("the test wants it"))
                : CompletableFuture.completedFuture(last.getOrDefault(path, new LastEntry(0, null)));
    }

    @Override
    public boolean isProbablyNew(String path) {
        return assumesNew.get();
    }

    @Override
    public CompletionStage<Void> append(JournalEntry entry, long number) {
        String path = entry.key().path();
        if (number != last.getOrDefault(path, new LastEntry(0, null)).number() + 1) {
            return CompletableFuture.failedFuture(new StaleNumber());
        }
        if (failNextWrite.getAndSet(false)) {
            return CompletableFuture.failedFuture(new IOException("the test wants it"));
        }
        entry.committedAt(revision.incrementAndGet());
        last.put(path, new LastEntry(number, entry.exists() ? entry.object() : null));
        return acknowledgement;
    }

    private static final class StaleNumber extends RuntimeException implements Outdated {
        private static final long serialVersionUID = 1L;
    }
}
