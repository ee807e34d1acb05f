package dev.troupe.persistence.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.persistence.database.Sql;
import dev.troupe.persistence.encryption.RowCipher;
import dev.troupe.persistence.journal.EntrySerializer;
import dev.troupe.persistence.journal.JournalReader;
import dev.troupe.protocol.journal.ChangeType;
import dev.troupe.protocol.journal.DomainEvent;
import dev.troupe.protocol.journal.EntryCodec;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.journal.ObjectEvent;
import dev.troupe.protocol.journal.SalvagedEntries;
import dev.troupe.protocol.object.RevokedAccess;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.TroupeState;
import dev.troupe.protocol.object.UserInfo;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Repairs the Secrets whose content is erased at the restored point in time, so that no pod starts with an empty
 * Secret. Each is deleted, and created again from its last intact version if there is one. A change can be erased
 * before it is shipped, while the preceding full backup still has the Secret's earlier version.
 */
final class ErasedSecrets {
    /**
     * Secrets that existed then, and whose content was removed from history when they were deleted. Until the
     * {@link SequenceRepair} at the next start, the last row of a name may not have its highest number.
     */
    private static final String ERASED = "SELECT * FROM (SELECT DISTINCT ON (persistence_id) persistence_id,"
            + " max(sequence_number) OVER (PARTITION BY persistence_id) AS sequence_number,"
            + " event_ser_manifest, event_payload FROM event_journal"
            + " WHERE starts_with(persistence_id, 'secrets/') ORDER BY persistence_id, ordering DESC) last"
            + " WHERE event_ser_manifest = '" + EntryCodec.ERASED
            + "' AND substring(event_payload FROM 1 FOR 1) <> 'D'::bytea";

    private static final String LAST_INTACT =
            "SELECT sequence_number, event_ser_manifest, event_payload FROM event_journal"
                    + " WHERE persistence_id = ? AND event_ser_manifest <> ? ORDER BY ordering DESC LIMIT 1";

    private final Connection connection;
    private final RowCipher cipher;
    private final Instant now = Instant.now();

    /**
     * The paths of the Secrets.
     *
     * @param deleted those of which the journal has no content
     * @param outdated those that have an earlier version now
     */
    record Result(List<String> deleted, List<String> outdated) {
        static final Result NONE = new Result(List.of(), List.of());
    }

    /** @param number the highest sequence number of its name */
    private record Erased(StoredObject secret, long number) {}

    private ErasedSecrets(Connection connection, RowCipher cipher) {
        this.connection = connection;
        this.cipher = cipher;
    }

    /** Deletes each such Secret, and creates it again from its last intact version if there is one. */
    static Result replace(Connection connection, RowCipher cipher) throws SQLException {
        ErasedSecrets secrets = new ErasedSecrets(connection, cipher);
        List<String> deleted = new ArrayList<>();
        List<String> outdated = new ArrayList<>();
        for (Erased erased : secrets.find()) {
            String path = erased.secret().key().path();
            Optional<StoredObject> intact = secrets.lastIntact(erased.secret());
            secrets.delete(erased);
            if (intact.isPresent()) {
                secrets.create(withOwnersOf(erased.secret(), intact.get()), erased.number() + 2);
                outdated.add(path);
            } else {
                deleted.add(path);
            }
        }
        return new Result(deleted, outdated);
    }

    private List<Erased> find() throws SQLException {
        return Sql.rows(
                connection,
                ERASED,
                row -> new Erased(
                        SalvagedEntries.change(
                                        row.getString("persistence_id"),
                                        row.getBytes("event_payload"),
                                        EntryCodec.ERASED)
                                .object(),
                        row.getLong("sequence_number")));
    }

    /** Tokens and the cluster's own keys were revoked by the deletion that has erased them (ADR 97). */
    private Optional<StoredObject> lastIntact(StoredObject erased) throws SQLException {
        if (RevokedAccess.isToken(erased) || TroupeState.contains(erased.key())) {
            return Optional.empty();
        }
        String path = erased.key().path();
        Sql.RowMapper<RowCipher.Stored> decrypted =
                row -> cipher.decrypt(path, row.getLong(1), new RowCipher.Stored(row.getString(2), row.getBytes(3)));
        return Sql.first(connection, LAST_INTACT, decrypted, path, EntryCodec.ERASED)
                .map(row -> SalvagedEntries.change(path, row.payload(), row.manifest())
                        .object())
                .filter(intact -> intact.header().uid().equals(erased.header().uid()));
    }

    /** The earlier owners may be gone at the restored moment, and the garbage collector would then delete the Secret. */
    private static StoredObject withOwnersOf(StoredObject erased, StoredObject intact) {
        ObjectNode tree = intact.tree();
        ObjectNode metadata = Json.child(tree, "metadata");
        metadata.remove("ownerReferences");
        JsonNode owners = erased.view().at("/metadata/ownerReferences");
        if (!owners.isEmpty()) {
            metadata.set("ownerReferences", owners);
        }
        return StoredObject.of(intact.key(), tree);
    }

    private void delete(Erased erased) throws SQLException {
        var entry = new JournalEntry(ChangeType.DELETED, event(new DomainEvent.Deleted(), "delete"), erased.secret());
        append(
                entry.key().path(),
                erased.number() + 1,
                new RowCipher.Stored(EntryCodec.ERASED, EntryCodec.encode(entry)));
    }

    private void create(StoredObject secret, long number) throws SQLException {
        String path = secret.key().path();
        var entry = new JournalEntry(ChangeType.CREATED, event(new DomainEvent.Created(), "create"), secret);
        append(path, number, cipher.encrypt(path, number, EntryCodec.VERSION, EntryCodec.encode(entry)));
    }

    private ObjectEvent event(DomainEvent fact, String verb) {
        return new ObjectEvent(List.of(fact), null, UserInfo.system("restore"), verb, now);
    }

    private void append(String path, long number, RowCipher.Stored row) throws SQLException {
        long revision = JournalReader.head(connection) + 1;
        Restoration.write(connection, revision, path, number, now, EntrySerializer.IDENTIFIER, row);
    }
}
