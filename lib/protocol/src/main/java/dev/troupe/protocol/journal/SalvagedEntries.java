package dev.troupe.protocol.journal;

import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.object.UnreadableObjects;
import dev.troupe.protocol.object.UserInfo;
import java.time.Instant;
import java.util.List;

/** Decodes rows as {@link EntryCodec} does, but puts placeholders where they are damaged, so that readers can go on (ADR 162). */
public final class SalvagedEntries {
    private static final String UNKNOWN = "unknown";

    private SalvagedEntries() {}

    /** @param path the persistence id of the row */
    public static EntryCodec.Change change(String path, byte[] bytes, String version) {
        try {
            EntryCodec.Change change = EntryCodec.decodeChange(bytes, version);
            return change.object().key().path().equals(path) ? change : placeholder(path, bytes);
        } catch (RuntimeException damaged) {
            // The message is not logged, because it may quote a Secret. The feed reports the object.
            return placeholder(path, bytes);
        }
    }

    /** @param path the persistence id of the row */
    public static JournalEntry entry(String path, byte[] bytes, String version) {
        EntryCodec.Change change = change(path, bytes, version);
        return new JournalEntry(change.type(), event(bytes), change.object());
    }

    private static ObjectEvent event(byte[] bytes) {
        try {
            return EntryCodec.decodeEvent(bytes);
        } catch (RuntimeException damaged) {
            return new ObjectEvent(List.of(), null, new UserInfo(UNKNOWN, List.of()), UNKNOWN, Instant.EPOCH, null);
        }
    }

    /** The database decides by the first letter too whether an object exists. */
    private static EntryCodec.Change placeholder(String path, byte[] bytes) {
        ChangeType type = switch (bytes.length == 0 ? 0 : bytes[0]) {
            case 'C' -> ChangeType.CREATED;
            case 'D' -> ChangeType.DELETED;
            default -> ChangeType.UPDATED;
        };
        return new EntryCodec.Change(type, UnreadableObjects.placeholder(ResourceKey.parse(path)));
    }
}
