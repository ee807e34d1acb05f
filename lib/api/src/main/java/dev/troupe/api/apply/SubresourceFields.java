package dev.troupe.api.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.schema.Schema;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The fields that an apply to a subresource may change, and which the manager then owns. */
final class SubresourceFields {
    private static final String RESIZE = "resize";
    private static final List<String> RESIZED = List.of("containers", "initContainers");

    /** Finds the object and its version; it owns nothing. */
    private static final List<String> IDENTITY = List.of("name", "namespace", "uid", "resourceVersion");

    private SubresourceFields() {}

    /**
     * The part of the configuration that the endpoint may change, without the nulls that own nothing.
     *
     * @param subresource empty for the object itself
     */
    static ObjectNode relevant(ObjectNode config, Schema schema, String subresource) {
        ObjectNode relevant = config.deepCopy();
        switch (subresource) {
            case "status" -> relevant.retain("apiVersion", "kind", "metadata", "status");
            case "ephemeralcontainers" -> spec(relevant, List.of("ephemeralContainers"));
            case RESIZE -> {
                spec(relevant, RESIZED);
                for (String list : RESIZED) {
                    for (JsonNode container : relevant.path("spec").path(list)) {
                        if (container instanceof ObjectNode fields) {
                            fields.retain("name", "resources", "resizePolicy");
                        }
                    }
                }
            }
            default -> {}
        }
        dropNulls(relevant, schema, List.of());
        return relevant;
    }

    private static void spec(ObjectNode config, List<String> fields) {
        config.retain("apiVersion", "kind", "metadata", "spec");
        if (config.get("metadata") instanceof ObjectNode metadata) {
            metadata.retain(IDENTITY);
        }
        if (config.get("spec") instanceof ObjectNode spec) {
            spec.retain(fields);
        }
    }

    /** A null stays only for a declared scalar: the manager then owns the field, and wants it to have no value. */
    private static void dropNulls(JsonNode node, @Nullable Schema schema, List<String> keys) {
        if (node instanceof ObjectNode object) {
            object.properties()
                    .removeIf(field -> field.getValue().isNull()
                            && (keys.contains(field.getKey()) || !isScalar(schema, field.getKey())));
            for (Map.Entry<String, JsonNode> field : object.properties()) {
                dropNulls(
                        field.getValue(),
                        schema == null ? null : OwnershipUnit.field(schema, field.getKey()),
                        field.getKey().equals("metadata") ? IDENTITY : List.of());
            }
        } else {
            for (JsonNode element : node) {
                dropNulls(
                        element,
                        schema == null ? null : schema.items(),
                        schema == null ? List.of() : schema.listMapKeys());
            }
        }
    }

    /** Without times, since clients in Go send null for each time that they have not set. */
    private static boolean isScalar(@Nullable Schema parent, String name) {
        Schema field = parent == null ? null : parent.properties().get(name);
        return field != null
                && switch (field.type()) {
                    case STRING, INTEGER, NUMBER, BOOLEAN, INT_OR_STRING, QUANTITY, BYTES -> true;
                    case OBJECT, MAP, ARRAY, ANY, TIME, MICRO_TIME -> false;
                };
    }

    /**
     * What the manager owns of the fields in the relevant part: a resize names containers to find them, and their names
     * stay with their owner.
     */
    static ObjectNode owned(ObjectNode fields, String subresource) {
        if (subresource.equals(RESIZE)) {
            for (String list : RESIZED) {
                for (JsonNode container : fields.path("f:spec").path("f:" + list)) {
                    if (container instanceof ObjectNode owned) {
                        owned.remove("f:name");
                    }
                }
            }
        }
        return fields;
    }
}
