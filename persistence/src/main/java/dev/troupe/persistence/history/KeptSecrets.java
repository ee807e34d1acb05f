package dev.troupe.persistence.history;

import com.typesafe.config.Config;
import dev.troupe.api.ApiException;
import dev.troupe.persistence.database.Database;
import dev.troupe.persistence.database.Sql;
import dev.troupe.persistence.encryption.RowCipher;
import dev.troupe.persistence.journal.ChunkedReads;
import dev.troupe.persistence.journal.EntrySerializer;
import dev.troupe.persistence.journal.JournalReader;
import dev.troupe.persistence.journal.Row;
import dev.troupe.protocol.history.KeepSettings;
import dev.troupe.protocol.history.KeepTimes;
import dev.troupe.protocol.history.KeptContent;
import dev.troupe.protocol.history.KeptSecret;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.object.StoredObject;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds the deleted Secrets whose content the {@link SecretSweep} has not erased yet. The sweep erases the row of a
 * deletion first, so that row shows whether all other rows still have their content. Each query is short and uses its
 * own connection, so that a reader of the history can call this while it holds its snapshot.
 */
public final class KeptSecrets implements KeptContent {
    /** Finalizers can delay a deletion by any number of rows. */
    private static final int MAX_ROWS_OF_A_DELETION = 20;

    private static final String IS_DELETION = "substring(event_payload FROM 1 FOR 1) = 'D'::bytea";
    private static final String NEXT = SecretSweep.COLUMNS + "persistence_id = ? AND ordering >= ? AND " + IS_DELETION
            + " ORDER BY sequence_number LIMIT 1";
    private static final String ROW =
            "SELECT " + JournalReader.ROW + " FROM event_journal WHERE persistence_id = ? AND sequence_number = ?";

    private final Database database;
    private final JournalReader reader;
    private final SecretTimes times;

    private record Deletion(long revision, String persistenceId, long sequenceNumber, Instant at, Instant until) {}

    KeptSecrets(Database database, JournalReader reader, SecretTimes times) {
        this.database = database;
        this.reader = reader;
        this.times = times;
    }

    /**
     * Reads {@code troupe.keep-deleted}.
     *
     * @param retention that of the history
     */
    public static KeepSettings settings(Config root, Duration retention) {
        KeepSettings times = KeepSettings.from(root);
        if (times.secrets() != null && times.secrets().compareTo(retention) > 0) {
            throw new IllegalArgumentException(KeepTimes.SECRETS + " ("
                    + times.secrets().toSeconds()
                    + " s) must not be longer than troupe.persistence.history.retention (" + retention.toSeconds()
                    + " s), because deleted Secrets are kept in the history");
        }
        return times;
    }

    @Override
    public KeepTimes times() {
        return times.longest();
    }

    @Override
    public List<KeptSecret> secrets(String namespace) {
        String prefix = RowCipher.SECRETS + (namespace.isEmpty() ? "" : namespace + '/');
        try {
            List<KeptSecret> kept = new ArrayList<>();
            for (Deletion deletion : deletions()) {
                if (deletion.persistenceId().startsWith(prefix)) {
                    describe(deletion).ifPresent(kept::add);
                }
            }
            return kept;
        } catch (SQLException e) {
            throw JournalHistory.unavailable(e);
        }
    }

    @Override
    public Optional<KeptSecret> secret(StoredObject version) {
        try {
            Optional<Deletion> next = next(version);
            return next.isEmpty() ? Optional.empty() : describe(next.get());
        } catch (SQLException e) {
            throw JournalHistory.unavailable(e);
        }
    }

    /**
     * Refuses a compaction that would lose a kept Secret. The annotation {@link KeepTimes#PRUNED} does not block
     * compaction, because any user can set it.
     *
     * @throws ApiException 409 if a compaction up to this revision would delete the content of a Secret that the
     *     setting keeps
     */
    void requireNoneUpTo(long revision) {
        Duration keep = times.longest().secrets();
        if (keep.isZero()) {
            return;
        }
        SecretExpiry expiry = times.forSweep();
        List<Deletion> lost;
        try {
            lost = deletions().stream()
                    .filter(deletion -> deletion.revision() <= revision)
                    .filter(deletion -> !expiry.isOver(deletion.revision(), deletion.at(), keep))
                    .toList();
        } catch (SQLException e) {
            throw JournalHistory.unavailable(e);
        }
        if (!lost.isEmpty()) {
            String message = "the history up to revision " + revision + " has deleted Secrets that are kept until "
                    + lost.getFirst().at().plus(keep) + ". Compact up to revision "
                    + (lost.getLast().revision() - 1) + ", or run troupe kept erase --all-secrets first";
            throw new ApiException(409, "Conflict", message, "", "", "", List.of(), 0);
        }
    }

    private List<Deletion> deletions() throws SQLException {
        List<Deletion> found = new ArrayList<>();
        SecretExpiry expiry = times.forReader();
        long[] before = {Long.MAX_VALUE};
        ChunkedReads.read(limit -> {
            try (Connection connection = database.pooled();
                    PreparedStatement query = connection.prepareStatement(SecretSweep.ALL)) {
                query.setInt(1, EntrySerializer.IDENTIFIER);
                query.setLong(2, before[0]);
                query.setInt(3, limit);
                int rows = 0;
                try (ResultSet result = query.executeQuery()) {
                    while (result.next()) {
                        rows++;
                        before[0] = result.getLong(1);
                        kept(result, expiry).ifPresent(found::add);
                    }
                }
                return rows;
            }
        });
        return found;
    }

    private Optional<Deletion> next(StoredObject version) throws SQLException {
        try (Connection connection = database.pooled()) {
            String path = version.key().path();
            return Sql.first(connection, NEXT, row -> kept(row, times.forReader()), path, version.revision())
                    .flatMap(found -> found);
        }
    }

    private Optional<Deletion> kept(ResultSet result, SecretExpiry expiry) throws SQLException {
        SecretExpiry.Header row = SecretSweep.header(result, reader);
        return !expiry.erases(row) && row.isDeletion()
                ? Optional.of(new Deletion(
                        row.revision(),
                        row.persistenceId(),
                        result.getLong("sequence_number"),
                        row.written(),
                        expiry.until(row)))
                : Optional.empty();
    }

    /** Goes back to the last version that was not being deleted. The row after it has begun the deletion. */
    private Optional<KeptSecret> describe(Deletion deletion) throws SQLException {
        JournalEntry first =
                entry(deletion.persistenceId(), deletion.sequenceNumber()).orElse(null);
        if (first == null) {
            return Optional.empty();
        }
        long lastVersion = deletion.revision();
        String by = "";
        for (int back = 1; back <= MAX_ROWS_OF_A_DELETION; back++) {
            JournalEntry earlier = entry(deletion.persistenceId(), deletion.sequenceNumber() - back)
                    .orElse(null);
            if (earlier == null) {
                break;
            }
            lastVersion = earlier.revision();
            if (!earlier.object().header().terminating()) {
                by = first.event().by().user();
                break;
            }
            first = earlier;
        }
        return Optional.of(new KeptSecret(
                first.key(),
                first.object().header().uid(),
                deletion.revision(),
                lastVersion,
                by,
                deletion.at(),
                deletion.until()));
    }

    private Optional<JournalEntry> entry(String persistenceId, long sequenceNumber) throws SQLException {
        try (Connection connection = database.pooled()) {
            return Sql.first(connection, ROW, reader::row, persistenceId, sequenceNumber)
                    .map(Row::entry);
        }
    }
}
