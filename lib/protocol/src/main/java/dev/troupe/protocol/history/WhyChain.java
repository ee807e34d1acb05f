package dev.troupe.protocol.history;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.troupe.api.ResourceKey;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The answer to one question in a {@link WhyResponse}.
 *
 * @param question a word such as {@code created}, {@code deleted} or {@code pending}
 * @param end {@link #COMPLETE}, or a word that says why the steps end before the first cause
 * @param note a sentence that explains the end, or empty if the chain is complete
 */
public record WhyChain(
        String question,
        String headline,
        List<Link> steps,
        String end,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String note) {
    public static final String COMPLETE = "complete";

    /**
     * One step. If it is a change in the history, it has all fields from {@code revision} to {@code name}, and the next
     * such step is its cause. Any other step has {@code resource}, {@code namespace} and {@code name} only if that object is the
     * one to ask about next.
     *
     * @param chaos the fault or failed check that the text is about, or null
     * @param time when it happened, if that is known and the step is no change; otherwise empty
     * @param reportedAt when the change was written, if that differs from {@code at}; otherwise empty
     * @param at when it happened, if the step is a change; otherwise empty
     * @param reason the reason that a controller has recorded for the change
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Link(
            String text,
            @Nullable SpanSummary chaos,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) String time,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) String reportedAt,
            @Nullable Long revision,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) String at,
            @Nullable String user,
            @Nullable String origin,
            @Nullable String resource,
            @Nullable String namespace,
            @Nullable String name,
            @Nullable String reason) {

        /** Returns a step that is no change in the history. */
        public static Link remark(String text, @Nullable SpanSummary chaos, String time) {
            return new Link(text, chaos, time, "", null, "", null, null, null, null, null, null);
        }

        /** Returns a step about the state of another object, whose own explanation tells more. */
        public static Link leadingTo(ResourceKey next, String text) {
            return new Link(
                    text, null, "", "", null, "", null, null, next.resource(), next.namespace(), next.name(), null);
        }
    }
}
