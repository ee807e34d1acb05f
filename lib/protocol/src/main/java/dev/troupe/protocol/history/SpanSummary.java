package dev.troupe.protocol.history;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * A fault or a failed check of a chaos run, as all routes of the history write it.
 *
 * @param kind {@code fault} or {@code check}
 * @param end when it ended, or empty if no end is recorded
 * @param seen when the run last reported it, or empty if it has an end
 */
public record SpanSummary(
        String run,
        int number,
        String kind,
        String action,
        String text,
        String start,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String end,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String seen,
        List<Affected> subjects) {

    /** An object that the fault has hit, or that the check is about. */
    public record Affected(String resource, String namespace, String name) {}
}
