package dev.troupe.persistence.plugin;

import dev.troupe.api.ApiException;
import dev.troupe.api.ResourceKey;
import dev.troupe.persistence.feed.JournalFeed;
import dev.troupe.persistence.journal.JournalWriter;
import dev.troupe.persistence.journal.Recovery;
import dev.troupe.persistence.journal.WriteThrottle;
import dev.troupe.protocol.journal.EntityJournal;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.object.StoredObject;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What entities can ask this node's journal beside Pekko's protocol. */
public record JournalHints(Recovery recovery, JournalWriter writer, WriteThrottle gate, JournalFeed feed)
        implements EntityJournal {
    @Override
    public boolean assumeNew(String path) {
        return recovery.assumeNew(path);
    }

    @Override
    public @Nullable RuntimeException outage() {
        return writer.outage();
    }

    @Override
    public @Nullable ApiException refusal(@Nullable StoredObject before, JournalEntry entry) {
        ApiException noMemory = feed.memory().refusal(before, entry);
        return noMemory != null ? noMemory : gate.refusal(before, entry);
    }

    @Override
    public Set<ResourceKey> unreadable() {
        return feed.unreadable();
    }
}
