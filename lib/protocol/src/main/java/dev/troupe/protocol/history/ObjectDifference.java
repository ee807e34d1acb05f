package dev.troupe.protocol.history;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.troupe.api.ResourceKey;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A line of {@code /troupe/diff}: an object that differs between two states.
 *
 * @param change {@link #ADDED}, {@link #REMOVED} or {@link #CHANGED}
 * @param before the revision of the object in the first state, or null if it was added
 * @param after the revision of the object in the second state, or null if it was removed
 * @param origin the {@link Origin#text} of those who made the difference, or {@link #UNKNOWN_ORIGIN}
 * @param people the names of the people among them
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ObjectDifference(
        String change,
        String resource,
        String namespace,
        String name,
        @Nullable Long before,
        @Nullable Long after,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<FieldChange> fields,
        String origin,
        List<String> people) {
    public static final String ADDED = "added";
    public static final String REMOVED = "removed";
    public static final String CHANGED = "changed";
    public static final String UNKNOWN_ORIGIN = "unknown";

    /** Returns a difference whose authors are not known yet. */
    public static ObjectDifference of(
            String change, ResourceKey key, @Nullable Long before, @Nullable Long after, List<FieldChange> fields) {
        return new ObjectDifference(
                change, key.resource(), key.namespace(), key.name(), before, after, fields, UNKNOWN_ORIGIN, List.of());
    }

    public ResourceKey key() {
        return new ResourceKey(resource, namespace, name);
    }

    /** Returns this difference with its authors, and with those of its fields that are to be shown. */
    public ObjectDifference withAuthors(String origin, List<String> people, List<FieldChange> shown) {
        return new ObjectDifference(change, resource, namespace, name, before, after, shown, origin, people);
    }
}
