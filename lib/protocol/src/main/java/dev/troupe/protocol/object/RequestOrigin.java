package dev.troupe.protocol.object;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.troupe.protocol.journal.Cause;
import org.jspecify.annotations.Nullable;

/**
 * Identifies what is behind a write: an API request, for logs and traces, or the cause that a controller gives.
 *
 * @param requestId its header {@code Audit-ID}; null if neither the client nor the server has given it one
 * @param traceparent the span that caused the write, as in the header {@code traceparent}; null if it is not traced
 * @param cause is stored in the row
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RequestOrigin(
        @Nullable String requestId,
        @Nullable String traceparent,
        @Nullable Cause cause) {

    /** An origin without a cause. */
    public RequestOrigin(@Nullable String requestId, @Nullable String traceparent) {
        this(requestId, traceparent, null);
    }

    /** Returns the origin with these values, or null if both are null. */
    public static @Nullable RequestOrigin of(@Nullable String requestId, @Nullable String traceparent) {
        return requestId == null && traceparent == null ? null : new RequestOrigin(requestId, traceparent);
    }

    /** Why a controller sent a write; null if it did not say. */
    public static @Nullable Cause causeOf(WriteOptions options) {
        return options.origin() == null ? null : options.origin().cause();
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
