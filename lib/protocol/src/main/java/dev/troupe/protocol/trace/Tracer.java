package dev.troupe.protocol.trace;

import org.jspecify.annotations.Nullable;

/** Begins spans, and exports them when they have ended. */
public interface Tracer {
    /**
     * Begins the first span of this server for a request.
     *
     * @param traceparent the client's header; null if it has sent none
     * @param trusted whether the client decides if the request is traced. For others the span has no parent, but a link
     * @return {@link TraceSpan#NONE} if the request is not traced
     */
    TraceSpan request(String name, @Nullable String traceparent, boolean trusted);

    /** Begins a span below another one, which may belong to another process. */
    TraceSpan below(String traceparent, String name);
}
