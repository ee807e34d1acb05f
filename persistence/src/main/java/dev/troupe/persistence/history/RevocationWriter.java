package dev.troupe.persistence.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.Timestamps;
import dev.troupe.api.patch.MergePatch;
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
import dev.troupe.protocol.object.OwnTrustBundles;
import dev.troupe.protocol.object.RevokedAccess;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.TroupeState;
import dev.troupe.protocol.object.UnreadableObjects;
import dev.troupe.protocol.object.UserInfo;
import java.sql.Array;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Appends to a restored journal the rows that repeat later {@link Revocations}, and those that protect dependents from them. */
final class RevocationWriter {
    private static final String LAST = "SELECT max(sequence_number) OVER (), event_ser_manifest, event_payload,"
            + " sequence_number FROM event_journal WHERE persistence_id = ? ORDER BY ordering DESC LIMIT 1";

    private static final String IN_NAMESPACES =
            "SELECT persistence_id FROM live_object WHERE split_part(persistence_id, '/', 2) = ANY(?)";

    private final Connection connection;
    private final RowCipher cipher;
    private final List<ResourceKey> absent = new ArrayList<>();
    private final Instant now = Instant.now();
    private final List<String> report = new ArrayList<>();

    /**
     * @param number the highest sequence number of the name; 0 if it has no rows
     * @param ownNumber the sequence number of this row
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record LastRow(long number, String manifest, byte[] payload, long ownNumber) {
        boolean exists() {
            return payload.length > 0 && payload[0] != 'D';
        }

        /** Not for encrypted rows. */
        StoredObject object(ResourceKey key) {
            return SalvagedEntries.change(key.path(), payload, manifest).object();
        }
    }

    private RevocationWriter(Connection connection, RowCipher cipher) {
        this.connection = connection;
        this.cipher = cipher;
    }

    /**
     * @param head the last revision that was restored
     * @param erased the Secrets that the restoration has deleted already
     * @return a sentence about each thing that does not go back
     */
    static List<String> repeat(
            Connection connection, RowCipher cipher, Revocations known, long head, List<String> erased)
            throws SQLException {
        RevocationWriter writer = new RevocationWriter(connection, cipher);
        writer.revokeCertificates(known);
        for (ResourceKey key : known.deletedAfter(head)) {
            writer.delete(key);
            if (key.equals(TroupeState.POD_CA)) {
                writer.delete(OwnTrustBundles.PODS); // or pods would trust that CA for another day
            }
        }
        for (var secret : known.secretsDeletedAfter(head).entrySet()) {
            writer.deleteIfToken(secret.getKey(), secret.getValue());
        }
        erased.forEach(name -> writer.absent.add(ResourceKey.parse(name)));
        writer.releaseDependents();
        return writer.report;
    }

    /** A line for each of these Secrets that still exists in the restored journal, and has a token. */
    static List<String> remainingTokens(Connection connection, RowCipher cipher, List<String> secrets)
            throws SQLException {
        RevocationWriter writer = new RevocationWriter(connection, cipher);
        List<String> lines = new ArrayList<>();
        for (String path : secrets) {
            ResourceKey key = ResourceKey.parse(path);
            LastRow last = writer.last(key);
            if (last.exists()
                    && RevokedAccess.isToken(writer.decrypted(key, last).object())) {
                lines.add(path + ": its token");
            }
        }
        return lines;
    }

    private void revokeCertificates(Revocations known) throws SQLException {
        ResourceKey key = TroupeState.REVOKED_CERTIFICATES;
        LastRow last = last(key);
        if (last.exists() && UnreadableObjects.isPlaceholder(last.object(key))) {
            return; // the cluster refuses its users' certificates, and a list that lacks revocations would end that
        }
        ObjectNode before = last.exists() ? last.object(key).tree() : empty(key, "ConfigMap");
        ObjectNode missing = known.missingIn(before.path("data"));
        if (missing.isEmpty()) {
            return;
        }
        ObjectNode patch = Json.object().set("data", missing);
        StoredObject after = StoredObject.of(key, MergePatch.apply(before, patch));
        append(
                last,
                EntryCodec.VERSION,
                last.exists()
                        ? new JournalEntry(
                                ChangeType.UPDATED, event(new DomainEvent.Updated(""), patch, "patch"), after)
                        : new JournalEntry(
                                ChangeType.CREATED, event(new DomainEvent.Created(), null, "create"), after));
        report.add("the certificates of "
                + missing.valueStream()
                        .map(JsonNode::asText)
                        .map(text -> text.substring(text.indexOf(' ') + 1))
                        .distinct()
                        .collect(Collectors.joining(", "))
                + ". They were revoked later, and stay revoked");
    }

    /** The rows of a Secret may be encrypted, so its deletion is written as one whose content is erased. */
    private void delete(ResourceKey key) throws SQLException {
        LastRow last = last(key);
        if (!last.exists()) {
            return;
        }
        boolean secret = key.resource().equals(Resources.SECRETS);
        StoredObject object = secret ? StoredObject.of(key, empty(key, "Secret")) : last.object(key);
        append(
                last,
                secret ? EntryCodec.ERASED : EntryCodec.VERSION,
                new JournalEntry(ChangeType.DELETED, event(new DomainEvent.Deleted(), null, "delete"), object));
        report.add(key.path() + ". " + whyDeleted(key));
    }

    private static String whyDeleted(ResourceKey key) {
        if (key.equals(TroupeState.POD_CA) || key.equals(OwnTrustBundles.PODS)) {
            return "The CA for pods was revoked later";
        }
        boolean isSecret = key.resource().equals(Resources.SECRETS);
        return isSecret ? "Its later deletion has revoked tokens" : "This rotation of the CA has ended since";
    }

    /**
     * Deletes a restored Secret again if it has a token that a later deletion has revoked.
     *
     * @param uids the uids in the later deletions. A Secret with another uid is a predecessor, or belongs to another
     *     cluster
     */
    private void deleteIfToken(ResourceKey key, Set<String> uids) throws SQLException {
        LastRow last = last(key);
        if (!last.exists()) {
            return;
        }
        JournalEntry entry = decrypted(key, last);
        if (RevokedAccess.isToken(entry.object())
                && (uids.contains("") || uids.contains(entry.object().header().uid()))) {
            append(
                    last,
                    EntryCodec.ERASED,
                    new JournalEntry(
                            ChangeType.DELETED,
                            event(new DomainEvent.Deleted(), null, "delete"),
                            SecretSweep.withoutContent(entry).object()));
            report.add(key.path() + ". Its later deletion has revoked the token of a service account."
                    + " Create the Secret again for a new token");
            absent.add(key);
        }
    }

    /** The garbage collector would delete what belongs to a Secret that did not come back, claims too. */
    private void releaseDependents() throws SQLException {
        Set<String> uids = new HashSet<>();
        for (ResourceKey secret : absent) {
            uids.add(last(secret).object(secret).header().uid());
        }
        Array namespaces = connection.createArrayOf(
                "text", absent.stream().map(ResourceKey::namespace).toArray());
        for (String path : Sql.rows(connection, IN_NAMESPACES, row -> row.getString(1), namespaces)) {
            removeOwners(ResourceKey.parse(path), uids);
        }
    }

    private void removeOwners(ResourceKey key, Set<String> uids) throws SQLException {
        LastRow last = last(key);
        StoredObject object = decrypted(key, last).object();
        if (!last.exists() || object.header().owners().stream().noneMatch(owner -> uids.contains(owner.uid()))) {
            return;
        }
        ArrayNode others = Json.array();
        object.metadata().ownerReferences().stream()
                .filter(owner -> !uids.contains(owner.uid()))
                .forEach(owner -> others.add(owner.copy()));
        ObjectNode patch = Json.object();
        patch.putObject("metadata").set("ownerReferences", others.isEmpty() ? null : others);
        StoredObject after = StoredObject.of(key, MergePatch.apply(object.tree(), patch));
        append(
                last,
                EntryCodec.VERSION,
                new JournalEntry(ChangeType.UPDATED, event(new DomainEvent.Updated(""), patch, "patch"), after));
    }

    private JournalEntry decrypted(ResourceKey key, LastRow last) throws SQLException {
        RowCipher.Stored row =
                cipher.decrypt(key.path(), last.ownNumber(), new RowCipher.Stored(last.manifest(), last.payload()));
        return SalvagedEntries.entry(key.path(), row.payload(), row.manifest());
    }

    private ObjectNode empty(ResourceKey key, String kind) {
        ObjectNode object = Json.object().put("apiVersion", "v1").put("kind", kind);
        object.putObject("metadata")
                .put("name", key.name())
                .put("namespace", key.namespace())
                .put("uid", UUID.randomUUID().toString())
                .put("creationTimestamp", Timestamps.format(now));
        return object;
    }

    private ObjectEvent event(DomainEvent fact, @Nullable ObjectNode patch, String verb) {
        return new ObjectEvent(List.of(fact), patch, UserInfo.system("restore"), verb, now);
    }

    private LastRow last(ResourceKey key) throws SQLException {
        Sql.RowMapper<LastRow> columns =
                row -> new LastRow(row.getLong(1), row.getString(2), row.getBytes(3), row.getLong(4));
        return Sql.first(connection, LAST, columns, key.path()).orElse(new LastRow(0, "", new byte[0], 0));
    }

    private void append(LastRow last, String manifest, JournalEntry entry) throws SQLException {
        RowCipher.Stored row = (manifest.equals(EntryCodec.ERASED) ? RowCipher.NONE : cipher)
                .encrypt(entry.key().path(), last.number() + 1, manifest, EntryCodec.encode(entry));
        long revision = JournalReader.head(connection) + 1;
        Restoration.write(
                connection, revision, entry.key().path(), last.number() + 1, now, EntrySerializer.IDENTIFIER, row);
    }
}
