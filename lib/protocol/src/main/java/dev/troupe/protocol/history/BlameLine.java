package dev.troupe.protocol.history;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import org.jspecify.annotations.Nullable;

/**
 * A line of {@code /troupe/blame}: one line of the object's YAML, and the change that set it.
 *
 * @param orEarlier whether an earlier change may have set the line; then no user and no origin are written
 * @param origin the {@link Origin#text} of the user
 * @param path the field, as in {@link FieldChange#path}
 * @param before the field's value before the change, or null if it had none
 * @param value the field's value, or null if the line only begins a map, a list or a text
 * @param source the commit with which a GitOps tool made the change, or empty
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record BlameLine(
        long revision,
        String at,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean orEarlier,
        @Nullable String user,
        @Nullable String origin,
        String path,
        String text,
        @Nullable JsonNode before,
        @Nullable JsonNode value,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String source) {

    public BlameLine withSource(String commit) {
        return new BlameLine(revision, at, orEarlier, user, origin, path, text, before, value, commit);
    }
}
