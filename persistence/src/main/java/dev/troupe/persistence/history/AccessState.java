package dev.troupe.persistence.history;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.persistence.encryption.RowCipher;
import dev.troupe.protocol.journal.EntryCodec;
import dev.troupe.protocol.journal.SalvagedEntries;
import dev.troupe.protocol.object.RevokedAccess;
import dev.troupe.protocol.object.StoredObject;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/**
 * The roles, bindings, service accounts and identities of Secrets at the end of one journal. A comparison of two states also finds the
 * deletions whose rows have been compacted.
 */
final class AccessState {
    /** The path of the namespace kube-system, whose uid identifies the cluster. */
    private static final String IDENTITY =
            ResourceKey.clusterScoped(Resources.NAMESPACES, "kube-system").path();

    private static final String LAST_ROWS = "SELECT DISTINCT ON (persistence_id) persistence_id, event_ser_manifest,"
            + " event_payload, ordering, sequence_number"
            + " FROM event_journal WHERE starts_with(persistence_id, ?) OR persistence_id = ?"
            + " OR split_part(persistence_id, '/', 1) = ANY(?) ORDER BY persistence_id, ordering DESC";

    private static final int FETCH_ROWS = 50;

    private final long head;
    private final Map<String, StoredObject> objects = new TreeMap<>();
    private final Map<String, SecretVersion> secrets = new TreeMap<>();
    private final RowCipher cipher;

    /** @param uid empty if its row cannot be decrypted */
    private record SecretVersion(long revision, Optional<String> uid) {
        boolean isCertainlySameAs(SecretVersion other) {
            return hasBothUids(other) ? uid.equals(other.uid) : revision == other.revision;
        }

        boolean isCertainlyOtherThan(SecretVersion other) {
            return hasBothUids(other) && !uid.equals(other.uid);
        }

        private boolean hasBothUids(SecretVersion other) {
            return uid.isPresent() && other.uid.isPresent();
        }
    }

    /** An empty state, to which the rows of a backup are added. */
    AccessState(long head, RowCipher cipher) {
        this.cipher = cipher;
        this.head = head;
    }

    static AccessState read(Connection connection, long head, RowCipher cipher) throws SQLException {
        AccessState state = new AccessState(head, cipher);
        try (PreparedStatement query = connection.prepareStatement(LAST_ROWS)) {
            query.setString(1, RowCipher.SECRETS);
            query.setString(2, IDENTITY);
            query.setArray(3, connection.createArrayOf("text", RevokedAccess.RESOURCES.toArray()));
            query.setFetchSize(FETCH_ROWS);
            try (ResultSet row = query.executeQuery()) {
                while (row.next()) {
                    var stored = new RowCipher.Stored(row.getString(2), row.getBytes(3));
                    state.put(row.getString(1), row.getLong(4), row.getLong(5), stored);
                }
            }
        }
        return state;
    }

    /** Takes the next row of a backup. */
    void add(JsonNode row) {
        String id = Json.text(row, "id");
        if (id.equals(IDENTITY)
                || id.startsWith(RowCipher.SECRETS)
                || RevokedAccess.RESOURCES.contains(id.split("/", 2)[0])) {
            var stored = new RowCipher.Stored(Json.text(row, "manifest"), BackupReader.payload(row));
            put(id, row.path("ordering").asLong(), row.path("sequence").asLong(), stored);
        }
    }

    private void put(String id, long revision, long sequence, RowCipher.Stored row) {
        byte[] payload = row.payload();
        if (payload.length == 0 || payload[0] == 'D') {
            secrets.remove(id);
            objects.remove(id);
        } else if (id.startsWith(RowCipher.SECRETS)) {
            secrets.put(id, new SecretVersion(revision, uid(id, sequence, row)));
        } else {
            objects.put(id, SalvagedEntries.change(id, payload, row.manifest()).object());
        }
    }

    private Optional<String> uid(String id, long sequence, RowCipher.Stored row) {
        if (!cipher.hasKeyFor(row.manifest())) {
            return Optional.empty();
        }
        try {
            RowCipher.Stored plain = cipher.decrypt(id, sequence, row);
            return Optional.of(EntryCodec.decodeChange(plain.payload(), plain.manifest())
                    .object()
                    .header()
                    .uid());
        } catch (SQLException | RuntimeException damaged) {
            // The damage may be the reason for the restoration, so it must not stop it.
            return Optional.empty();
        }
    }

    long head() {
        return head;
    }

    /** Whether this is a later state of the same cluster. */
    boolean isLaterThan(AccessState other) {
        return head > other.head && cluster().equals(other.cluster());
    }

    private Optional<String> cluster() {
        return Optional.ofNullable(objects.get(IDENTITY))
                .map(namespace -> namespace.header().uid());
    }

    /** Returns a line for each role, binding and service account that grants more access here than in a later state. */
    List<String> accessMissingIn(AccessState later) {
        List<String> lines = new ArrayList<>();
        objects.forEach((id, object) -> RevokedAccess.between(object, later.objects.get(id))
                .ifPresent(access -> lines.add(id + ": " + access)));
        return lines;
    }

    /** The paths of the Secrets that a later state lacks, or in whose place it has another one of the same name. */
    List<String> secretsMissingIn(AccessState later) {
        return secretsMissingIn(later, SecretVersion::isCertainlyOtherThan);
    }

    /**
     * As {@link #secretsMissingIn}, but also the Secrets that have changed and cannot be decrypted for a comparison.
     */
    List<String> secretsPerhapsMissingIn(AccessState later) {
        return secretsMissingIn(later, (own, other) -> !own.isCertainlySameAs(other));
    }

    private List<String> secretsMissingIn(AccessState later, BiPredicate<SecretVersion, SecretVersion> isReplaced) {
        List<String> paths = new ArrayList<>();
        secrets.forEach((id, own) -> {
            SecretVersion other = later.secrets.get(id);
            if (other == null || isReplaced.test(own, other)) {
                paths.add(id);
            }
        });
        return paths;
    }
}
