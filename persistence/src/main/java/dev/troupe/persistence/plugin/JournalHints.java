package dev.troupe.persistence.plugin;

import dev.troupe.persistence.journal.JournalWriter;
import dev.troupe.persistence.journal.Recovery;
import dev.troupe.protocol.journal.EntityJournal;
import org.jspecify.annotations.Nullable;

/** What entities can ask this node's journal beside Pekko's protocol. */
public record JournalHints(Recovery recovery, JournalWriter writer) implements EntityJournal {
    @Override
    public boolean assumeNew(String path) {
        return recovery.assumeNew(path);
    }

    @Override
    public @Nullable RuntimeException outage() {
        return writer.outage();
    }
}
