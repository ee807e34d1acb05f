package dev.troupe.protocol.trace;

import org.jspecify.annotations.Nullable;

/** A step of a traced request. Thread-safe. */
public interface TraceSpan {
    /** The span of everything that is not traced. */
    TraceSpan NONE = new TraceSpan() {
        @Override
        public @Nullable String traceparent() {
            return null;
        }

        @Override
        public void put(String name, String value) {}

        @Override
        public void failed(String why) {}

        @Override
        public void end() {}
    };

    /** Identifies this span as the parent of others, in the format of the header {@code traceparent}; null for none. */
    @Nullable
    String traceparent();

    /** Sets an attribute. */
    void put(String name, String value);

    /** Marks the step as failed; it still has to end. */
    void failed(String why);

    /** Ends the step now. */
    void end();
}
