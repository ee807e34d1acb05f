package dev.troupe.persistence.history;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.persistence.encryption.RowCipher;
import dev.troupe.protocol.journal.EntryCodec;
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
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The roles, bindings, service accounts and names of Secrets at the end of one journal. A comparison of two states also finds the
 * deletions whose rows have been compacted.
 */
final class AccessState {
    /** Its uid tells clusters apart. */
    private static final String IDENTITY =
            ResourceKey.clusterScoped(Resources.NAMESPACES, "kube-system").path();

    /** The type of a Secret's row is its first byte, and is not encrypted. */
    private static final String LAST_ROWS = "SELECT DISTINCT ON (persistence_id) persistence_id, event_ser_manifest,"
            + " CASE WHEN starts_with(persistence_id, ?) THEN substring(event_payload FROM 1 FOR 1) ELSE event_payload END"
            + " FROM event_journal WHERE starts_with(persistence_id, ?) OR persistence_id = ?"
            + " OR split_part(persistence_id, '/', 1) = ANY(?) ORDER BY persistence_id, ordering DESC";

    private static final int FETCH_ROWS = 50;

    private final long head;
    private final Map<String, StoredObject> objects = new TreeMap<>();
    private final Set<String> secrets = new TreeSet<>();

    /** An empty state, to which the rows of a backup are added. */
    AccessState(long head) {
        this.head = head;
    }

    static AccessState read(Connection connection, long head) throws SQLException {
        AccessState state = new AccessState(head);
        try (PreparedStatement query = connection.prepareStatement(LAST_ROWS)) {
            query.setString(1, RowCipher.SECRETS);
            query.setString(2, RowCipher.SECRETS);
            query.setString(3, IDENTITY);
            query.setArray(4, connection.createArrayOf("text", RevokedAccess.RESOURCES.toArray()));
            query.setFetchSize(FETCH_ROWS);
            try (ResultSet row = query.executeQuery()) {
                while (row.next()) {
                    state.put(row.getString(1), row.getString(2), row.getBytes(3));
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
            put(id, Json.text(row, "manifest"), BackupReader.payload(row));
        }
    }

    private void put(String id, String manifest, byte[] payload) {
        if (payload.length == 0 || payload[0] == 'D') {
            secrets.remove(id);
            objects.remove(id);
        } else if (id.startsWith(RowCipher.SECRETS)) {
            secrets.add(id);
        } else {
            objects.put(id, EntryCodec.decodeChange(payload, manifest).object());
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

    /** A line for each role, binding and service account that gives more here than in a later state. */
    List<String> accessMissingIn(AccessState later) {
        List<String> lines = new ArrayList<>();
        objects.forEach((id, object) -> RevokedAccess.between(object, later.objects.get(id))
                .ifPresent(access -> lines.add(id + ": " + access)));
        return lines;
    }

    /** The paths of the Secrets that a later state lacks. */
    List<String> secretsMissingIn(AccessState later) {
        return secrets.stream().filter(id -> !later.secrets.contains(id)).toList();
    }
}
