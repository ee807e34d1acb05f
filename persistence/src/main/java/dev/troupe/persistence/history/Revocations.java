package dev.troupe.persistence.history;

import static dev.troupe.persistence.journal.RollbackDetector.ERA;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.Timestamps;
import dev.troupe.persistence.encryption.RowCipher;
import dev.troupe.persistence.journal.JournalReader;
import dev.troupe.protocol.join.CaRotationKeys;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.journal.SalvagedEntries;
import dev.troupe.protocol.object.TroupeState;
import dev.troupe.protocol.object.UnreadableObjects;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The revocations that a restore must not undo, collected from all journals that it can read: revoked certificates,
 * deleted tokens, deleted keys of service accounts and of the CA for pods, and the end of a CA rotation (ADR 97).
 */
final class Revocations {
    private static final Logger LOG = LoggerFactory.getLogger(Revocations.class);
    private static final String LIST = TroupeState.REVOKED_CERTIFICATES.path();
    private static final String TOKENS = new ResourceKey(
                    Resources.SECRETS, TroupeState.SIGNING_KEYS.namespace(), TroupeState.JOIN_TOKEN_PREFIX)
            .path();
    private static final String KEYS = TroupeState.SIGNING_KEYS.path();
    private static final String POD_CA = TroupeState.POD_CA.path();
    private static final String ROTATION = CaRotationKeys.CONFIG_MAP.path();
    private static final String ROWS = "SELECT ordering, persistence_id, event_ser_manifest, event_payload"
            + " FROM event_journal WHERE persistence_id IN (?, ?) OR (starts_with(persistence_id, ?)"
            + " AND substring(event_payload FROM 1 FOR 1) = 'D'::bytea) ORDER BY ordering";
    private static final int FETCH_ROWS = 50;

    /**
     * A revocation that is dated further ahead than this is not carried over. It would refuse new certificates too, and
     * a restoration must remain a way to recover from that.
     */
    private static final Duration MAX_AHEAD = Duration.ofMinutes(1);

    private final Map<String, String> certificates = new TreeMap<>();

    /** The revision of the last deletion, by the object's path. */
    private final Map<String, Long> deletions = new TreeMap<>();

    /** The deletions of all other Secrets, by path. Their type may be encrypted, so the restored Secret tells it. */
    private final Map<String, Set<Deletion>> secrets = new TreeMap<>();

    /** The end of each journal that was read. */
    private final List<AccessState> states = new ArrayList<>();

    private final RowCipher cipher;

    /** @param uid empty if it is encrypted */
    private record Deletion(long revision, String uid) {}

    private Revocations(RowCipher cipher) {
        this.cipher = cipher;
    }

    /**
     * Reads the revocations in a database that is about to be replaced. Errors there are only logged, because
     * corruption may be the reason for the restoration.
     *
     * @param connection a connection with an open transaction
     * @param newer a backup whose revocations count too
     */
    static Revocations before(Connection connection, RowCipher cipher, @Nullable Path newer)
            throws IOException, SQLException {
        Revocations revocations = new Revocations(cipher);
        if (newer != null) {
            revocations.read(newer);
        }
        Savepoint intact = connection.setSavepoint();
        try {
            revocations.read(connection);
            connection.releaseSavepoint(intact);
        } catch (SQLException | RuntimeException e) {
            connection.rollback(intact);
            LOG.warn("cannot read the revocations in the replaced journal; repeat recent ones: {}", Failures.text(e));
        }
        return revocations;
    }

    private void read(Path backup) throws IOException {
        JournalEntry list = null;
        try (InputStream file = new BufferedInputStream(Files.newInputStream(backup));
                BackupReader reader = new BackupReader(file)) {
            AccessState state = new AccessState(reader.head(), cipher);
            states.add(state);
            for (JsonNode row = reader.row(); row != null; row = reader.row()) {
                state.add(row);
                String id = Json.text(row, "id");
                if (id.equals(LIST)) {
                    list = newest(list, BackupReader.payload(row), Json.text(row, "manifest"));
                } else if (id.equals(ROTATION) || id.startsWith(RowCipher.SECRETS)) {
                    addIfDeletion(
                            id, row.path("ordering").asLong(), Json.text(row, "manifest"), BackupReader.payload(row));
                }
            }
        }
        add(list);
    }

    /** Adds the revocations in a database. */
    void read(Connection connection) throws SQLException {
        JournalEntry list = null;
        try (PreparedStatement query = connection.prepareStatement(ROWS)) {
            query.setString(1, LIST);
            query.setString(2, ROTATION);
            query.setString(3, RowCipher.SECRETS);
            query.setFetchSize(FETCH_ROWS);
            try (ResultSet row = query.executeQuery()) {
                while (row.next()) {
                    if (row.getString(2).equals(LIST)) {
                        list = newest(list, row.getBytes(4), row.getString(3));
                    } else {
                        addIfDeletion(row.getString(2), row.getLong(1), row.getString(3), row.getBytes(4));
                    }
                }
            }
        }
        add(list);
        states.add(AccessState.read(connection, JournalReader.head(connection), cipher));
    }

    /** The newest known state of the cluster, if that is later than the restored one. */
    Optional<AccessState> newestAfter(AccessState restored) {
        return states.stream()
                .filter(state -> state.isLaterThan(restored))
                .max(Comparator.comparingLong(AccessState::head));
    }

    /**
     * Counts the Secrets that the newest state lacks as deleted, although the rows of their deletion may have been compacted. In a
     * later era they can also be missing because a restoration has gone back to a time before them, which revokes nothing.
     */
    void addMissingSecrets(AccessState restored, AccessState newest) {
        if (restored.head() / ERA != newest.head() / ERA) {
            return;
        }
        for (String id : restored.secretsMissingIn(newest)) {
            if (staysDeleted(id)) {
                deletions.merge(id, newest.head(), Math::max);
            } else {
                secrets.computeIfAbsent(id, _ -> new HashSet<>()).add(new Deletion(newest.head(), ""));
            }
        }
    }

    private static boolean staysDeleted(String id) {
        return id.equals(KEYS) || id.equals(POD_CA) || id.equals(ROTATION) || id.startsWith(TOKENS);
    }

    /** Records a row if it is a deletion. This needs no key, because the type of a row is not encrypted. */
    private void addIfDeletion(String id, long revision, String manifest, byte[] payload) {
        if (payload.length == 0 || payload[0] != 'D') {
            return;
        }
        if (staysDeleted(id)) {
            deletions.merge(id, revision, Math::max);
        } else {
            String uid = RowCipher.isEncrypted(manifest)
                    ? ""
                    : SalvagedEntries.change(id, payload, manifest)
                            .object()
                            .header()
                            .uid();
            secrets.computeIfAbsent(id, _ -> new HashSet<>()).add(new Deletion(revision, uid));
        }
    }

    /** The list in the next row, or the one before it if that row is damaged. */
    private static @Nullable JournalEntry newest(@Nullable JournalEntry before, byte[] payload, String manifest) {
        JournalEntry next = SalvagedEntries.entry(LIST, payload, manifest);
        if (UnreadableObjects.isPlaceholder(next.object())) {
            LOG.warn("a version of the list of revoked certificates is damaged; repeat recent revocations");
            return before;
        }
        return next;
    }

    /** The values begin with their time, so the greater text is the later revocation. */
    private void add(@Nullable JournalEntry list) {
        if (list == null || !list.exists()) {
            return;
        }
        String latest = Timestamps.format(list.event().at().plus(MAX_AHEAD));
        list.object().view().path("data").forEachEntry((field, value) -> {
            if (value.asText().compareTo(latest) < 0) {
                certificates.merge(field, value.asText(), (a, b) -> a.compareTo(b) > 0 ? a : b);
            }
        });
    }

    /** The fields that this content of the ConfigMap lacks, or has with an earlier time. */
    ObjectNode missingIn(JsonNode data) {
        ObjectNode missing = Json.object();
        certificates.forEach((field, value) -> {
            if (value.compareTo(Json.text(data, field)) > 0) {
                missing.put(field, value);
            }
        });
        return missing;
    }

    /** The objects that were deleted after a revision. */
    List<ResourceKey> deletedAfter(long revision) {
        return deletions.entrySet().stream()
                .filter(deletion -> deletion.getValue() > revision)
                .map(deletion -> ResourceKey.parse(deletion.getKey()))
                .toList();
    }

    /** The other Secrets that were deleted after a revision, with their uids. An empty uid is unknown. */
    Map<ResourceKey, Set<String>> secretsDeletedAfter(long revision) {
        Map<ResourceKey, Set<String>> uids = new TreeMap<>();
        secrets.forEach((id, all) -> all.stream()
                .filter(deletion -> deletion.revision() > revision)
                .forEach(deletion -> uids.computeIfAbsent(ResourceKey.parse(id), _ -> new HashSet<>())
                        .add(deletion.uid())));
        return uids;
    }
}
