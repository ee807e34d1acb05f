package dev.troupe.undoplanner.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.JsonEquality;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.protocol.object.StoredObject;

/**
 * An object after one write.
 *
 * @param user who wrote it; empty for the state at the beginning of a period
 * @param exists false from the request for its deletion on
 * @param gone whether its deletion is complete
 * @param withheld whether it is a Secret whose content is erased, or not shown to this user
 * @param object the whole object; after a deletion its last state
 * @param declared the result of {@link DeclaredState#of}
 */
public record ObjectVersion(
        long revision,
        String user,
        boolean exists,
        boolean gone,
        boolean withheld,
        ObjectNode object,
        ObjectNode declared) {
    /** What precedes a creation. */
    static final ObjectVersion NONE = new ObjectVersion(0, "", false, true, false, Json.object(), Json.object());

    /** @param line of {@code /troupe/versions} */
    static ObjectVersion of(ResourceKey key, JsonNode line) {
        ObjectNode object = (ObjectNode) line.path("object");
        boolean gone = Json.text(line, "type").equals("DELETED");
        return new ObjectVersion(
                line.path("revision").asLong(),
                Json.text(line, "user"),
                !gone && !ObjectMetaView.of(object).isTerminating(),
                gone,
                line.path("withheld").asBoolean(),
                object,
                DeclaredState.of(key, object));
    }

    public static ObjectVersion of(StoredObject stored, boolean exists, boolean withheld) {
        ObjectNode object = stored.tree();
        return new ObjectVersion(
                stored.revision(), "", exists, !exists, withheld, object, DeclaredState.of(stored.key(), object));
    }

    public ObjectMetaView metadata() {
        return ObjectMetaView.of(object);
    }

    /** Whether this version declares something else than an earlier one. Withheld content may differ. */
    boolean differsFrom(ObjectVersion earlier) {
        return exists != earlier.exists
                || (exists && (withheld || earlier.withheld || !JsonEquality.same(declared, earlier.declared)));
    }
}
