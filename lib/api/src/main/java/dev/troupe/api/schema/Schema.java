package dev.troupe.api.schema;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The schema of one field or type. Types may refer to themselves (JSONSchemaProps does), so {@link #properties()} and
 * {@link #items()} are resolved on demand.
 */
public interface Schema {

    /** The type of the JSON value. */
    enum Type {
        /** A struct with known fields. */
        OBJECT,
        /** A map from strings to {@link Schema#items()}. */
        MAP,
        ARRAY,
        STRING,
        INTEGER,
        NUMBER,
        BOOLEAN,
        /** A string or an integer, for example a port or a percentage. */
        INT_OR_STRING,
        /** A resource quantity: a string, or a number that is converted to one. */
        QUANTITY,
        /** RFC 3339 with seconds. */
        TIME,
        /** RFC 3339 with microseconds. */
        MICRO_TIME,
        /** Base64. */
        BYTES,
        /** Any value: RawExtension, JSON, FieldsV1. */
        ANY
    }

    /** How server-side apply identifies a list's elements ({@code x-kubernetes-list-type}). */
    enum ListType {
        ATOMIC,
        SET,
        MAP
    }

    Type type();

    /** The Kubernetes type's name for an OBJECT ({@code io.k8s.api.core.v1.PodSpec}), empty for others. */
    String name();

    /** The field's description in Kubernetes' documentation; empty if there is none. */
    String description();

    /** The fields of an OBJECT in declared order; empty for other types. */
    Map<String, Schema> properties();

    /** The elements of an ARRAY or the values of a MAP. */
    @Nullable
    Schema items();

    /**
     * The fields of an OBJECT that are not among its {@link #properties()}, and those of an object that an ANY has as
     * its value. Null if there may be none, or if the value has no owners for its parts.
     */
    default @Nullable Schema otherFields() {
        return null;
    }

    /** The required fields of an OBJECT. */
    Set<String> required();

    ListType listType();

    /** Returns the fields that together identify an element of a {@link ListType#MAP}. */
    List<String> listMapKeys();

    /** Whether a MAP or OBJECT is replaced as a whole by server-side apply. */
    boolean atomic();

    /** The key by which strategic merge patch merges this list of objects, null if there is none. */
    @Nullable
    String patchMergeKey();

    /** {@code merge}, {@code replace}, {@code retainKeys}: strategic merge patch's strategies for this field. */
    Set<String> patchStrategies();

    /** Whether Go omits the field in JSON when it is false, 0, {@code ""} or empty. */
    default boolean dropsZero() {
        return false;
    }

    /** Whether null is a value, and not the same as an absent field. */
    default boolean isNullable() {
        return false;
    }

    /** OpenAPI's format, as {@code int32} or {@code date-time}; empty for none. */
    default String format() {
        return "";
    }

    /** The default value in Kubernetes' OpenAPI; null for none. */
    default @Nullable JsonNode defaultValue() {
        return null;
    }
}
