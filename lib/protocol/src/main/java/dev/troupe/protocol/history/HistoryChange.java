package dev.troupe.protocol.history;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A line of {@code /troupe/events}: one change of one object.
 *
 * @param type {@code CREATED}, {@code UPDATED} or {@code DELETED}
 * @param facts what has happened, in words, such as {@code replicas 1 → 3}
 * @param chaos the fault or failed check that the object records, or null if it records none
 * @param cause why a controller made the change, or null if no cause is recorded
 * @param patch the merge patch from the previous version, without the values of Secrets, or null if there is none
 * @param origin the {@link Origin#text} of the author
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record HistoryChange(
        long revision,
        String at,
        String user,
        List<String> groups,
        String verb,
        String type,
        String resource,
        String namespace,
        String name,
        String uid,
        List<String> facts,
        @Nullable SpanSummary chaos,
        @Nullable CausedBy cause,
        @Nullable JsonNode patch,
        String origin) {

    /** The reason for a change, and the revision of the change that led to it. */
    public record CausedBy(String reason, long revision) {}
}
