package dev.troupe.protocol.object;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the API request behind a write, for logs and traces.
 *
 * @param requestId its header {@code Audit-ID}; null if neither the client nor the server has given it one
 * @param traceparent the span that caused the write, as in the header {@code traceparent}; null if it is not traced
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RequestOrigin(
        @Nullable String requestId, @Nullable String traceparent) {

    /** Null if there is nothing to tell. */
    public static @Nullable RequestOrigin of(@Nullable String requestId, @Nullable String traceparent) {
        return requestId == null && traceparent == null ? null : new RequestOrigin(requestId, traceparent);
    }

    /** The span that caused a write; null if it is not traced. */
    public static @Nullable String traceOf(WriteOptions options) {
        return options.origin() == null ? null : options.origin().traceparent();
    }

    /** The id of the request behind a write; null if it is not known. */
    public static @Nullable String idOf(WriteOptions options) {
        return options.origin() == null ? null : options.origin().requestId();
    }
}
