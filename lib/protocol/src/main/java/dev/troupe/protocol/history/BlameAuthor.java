package dev.troupe.protocol.history;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * The author and the time of a change that {@link BlameHead} names.
 *
 * @param orEarlier whether the search ended at this change; then no user and no origin are written
 * @param origin the {@link Origin#text} of the user
 * @param reason why the search ended here, such as {@link #LIMIT} or {@link #COMPACTED}; empty if it did not
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record BlameAuthor(
        long revision,
        String at,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean orEarlier,
        @Nullable String user,
        @Nullable String origin,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String reason) {
    public static final String LIMIT = "limit";
    public static final String COMPACTED = "compacted";
}
