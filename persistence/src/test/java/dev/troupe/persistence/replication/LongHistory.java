package dev.troupe.persistence.replication;

import dev.troupe.api.ResourceKey;
import dev.troupe.persistence.support.Entries;
import dev.troupe.persistence.support.TestNode;
import dev.troupe.protocol.journal.JournalEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Fills a journal with the history of a thousand objects. */
final class LongHistory {
    private static final int OBJECTS = 1000;

    private LongHistory() {}

    static void write(TestNode node, int rows) {
        for (int number = 1; number * OBJECTS <= rows; number++) {
            List<CompletableFuture<Void>> writes = new ArrayList<>();
            for (int i = 0; i < OBJECTS; i++) {
                ResourceKey key = new ResourceKey("endpoints", "default", "e" + i);
                String data = "x".repeat(200) + number;
                JournalEntry entry = number == 1 ? Entries.creation(key, data) : Entries.update(key, data);
                writes.add(node.append(entry, number).toCompletableFuture());
            }
            writes.forEach(CompletableFuture::join);
        }
    }
}
