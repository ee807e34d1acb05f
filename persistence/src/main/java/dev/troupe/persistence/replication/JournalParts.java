package dev.troupe.persistence.replication;

import dev.troupe.persistence.database.Database;
import dev.troupe.persistence.encryption.RowCipher;
import dev.troupe.persistence.history.CompactionTimer;
import dev.troupe.persistence.history.JournalHistory;
import dev.troupe.persistence.history.SecretSweeper;
import dev.troupe.persistence.journal.CommittedRow;
import dev.troupe.persistence.journal.ForgottenNames;
import java.util.List;
import java.util.function.Consumer;

/**
 * The parts of a node that follow the replicated log.
 *
 * @param committed receives all rows in order, as soon as the local database has them; must not block
 * @param compaction deletes history in the background
 */
public record JournalParts(
        Database database,
        RowCipher cipher,
        Consumer<List<CommittedRow>> committed,
        JournalHistory history,
        CompactionTimer compaction,
        ForgottenNames forgotten,
        SecretSweeper secrets,
        NodeExit exit) {}
