package dev.troupe.engine;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.format.ObjectFormat;
import dev.troupe.protocol.object.Renewal;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteOptions;

/**
 * An object before a write. Objects stored by earlier releases may have empty values, or lack defaults that were added
 * later. Comparisons use the form in which this release would store them; otherwise every such object would seem
 * changed at its next write.
 *
 * @param stored the object in the last row, without its resourceVersion; must not be changed
 * @param normal its normal form with all defaults
 */
record Before(JsonNode stored, ObjectNode normal) {
    /** @param options those of the write, which may contain the object in its present version */
    static Before of(KindDefinition kind, StoredObject current, WriteOptions options, ObjectFormat format) {
        // First, so that the other tree is a copy and needs no parsing.
        JsonNode stored = current.view();
        ObjectNode normal = tree(current, options, format);
        // A custom object has the defaults of the version in which it is stored. Only Troupe's own writes name no
        // version. They add the storage version's defaults, which must not count as their change.
        if (!kind.isCustom() || options.version() == null) {
            format.complete(normal);
        }
        return new Before(stored, normal);
    }

    /** A new tree of the object, in the version in which the write is decided. */
    static ObjectNode tree(StoredObject current, WriteOptions options, ObjectFormat format) {
        Renewal renewal = options.renewal();
        return renewal != null && renewal.revision() == current.revision()
                ? renewal.tree()
                : format.renewed(current.tree());
    }
}
