package dev.troupe.persistence.support;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.journal.ChangeType;
import dev.troupe.protocol.journal.DomainEvent;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.journal.ObjectEvent;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.UserInfo;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Objects and entries for tests that have no entity. */
public final class Entries {
    private Entries() {}

    /** A ConfigMap, under any key. */
    public static StoredObject object(ResourceKey key, Map<String, String> labels, String data) {
        ObjectNode tree = Json.object().put("apiVersion", "v1").put("kind", "ConfigMap");
        ObjectNode metadata = tree.putObject("metadata").put("name", key.name()).put("namespace", key.namespace());
        labels.forEach(metadata.putObject("labels")::put);
        tree.putObject("data").put("k", data);
        return StoredObject.of(key, tree);
    }

    /** The entry that creates such an object. */
    public static JournalEntry creation(ResourceKey key, String data) {
        ObjectEvent event = new ObjectEvent(
                List.of(new DomainEvent.Created()), null, UserInfo.system("test"), "create", Instant.now());
        return new JournalEntry(ChangeType.CREATED, event, object(key, Map.of(), data));
    }

    /** The entry that gives such an object other data. */
    public static JournalEntry update(ResourceKey key, String data) {
        ObjectNode patch = Json.object();
        patch.putObject("data").put("k", data);
        ObjectEvent event = new ObjectEvent(
                List.of(new DomainEvent.Updated("")), patch, UserInfo.system("test"), "update", Instant.now());
        return new JournalEntry(ChangeType.UPDATED, event, object(key, Map.of(), data));
    }
}
