package dev.troupe.api.apply;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.schema.Schema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** How a value in an object is owned: as one leaf, field by field, or element by element. */
public enum OwnershipUnit {
    /** Owned as a whole: scalars, atomic lists and maps, and values without a schema. */
    LEAF,
    /** Fields or map entries have their own owners. */
    FIELDS,
    /** List elements have their own owners. */
    ELEMENTS;

    /** The unit for {@code value} according to its schema; a value of another type than declared is a leaf. */
    static OwnershipUnit of(JsonNode value, @Nullable Schema schema) {
        if (schema == null) {
            return LEAF;
        }
        return switch (schema.type()) {
            case OBJECT, MAP -> value.isObject() && !schema.atomic() ? FIELDS : LEAF;
            case ARRAY -> value.isArray() && schema.listType() != Schema.ListType.ATOMIC ? ELEMENTS : LEAF;
            case STRING, INTEGER, NUMBER, BOOLEAN, INT_OR_STRING, QUANTITY, TIME, MICRO_TIME, BYTES -> LEAF;
            case ANY -> value.isObject() && schema.otherFields() != null ? FIELDS : LEAF;
        };
    }

    /** The schema of a field or map entry, null if there is none. */
    public static @Nullable Schema field(Schema schema, String name) {
        if (schema.type() == Schema.Type.MAP) {
            return schema.items();
        }
        Schema property = schema.properties().get(name);
        return property == null ? schema.otherFields() : property;
    }

    /**
     * Whether this field of an object has no owners: its identity, and fields that only the server writes.
     *
     * @param path the elements that lead to the object with the field
     */
    static boolean isUntracked(List<String> path, String field) {
        return switch (path.size()) {
            case 0 -> field.equals("apiVersion") || field.equals("kind");
            case 1 -> path.getFirst().equals("f:metadata") && isUntrackedMetadata(field);
            default -> false;
        };
    }

    private static boolean isUntrackedMetadata(String field) {
        return switch (field) {
            case "name",
                    "namespace",
                    "uid",
                    "creationTimestamp",
                    "deletionTimestamp",
                    "deletionGracePeriodSeconds",
                    "generation",
                    "resourceVersion",
                    "selfLink",
                    "managedFields" -> true;
            default -> false;
        };
    }
}
