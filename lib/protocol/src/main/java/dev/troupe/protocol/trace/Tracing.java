package dev.troupe.protocol.trace;

import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/** The tracer of this process, and which of the latest revisions are traced. */
public final class Tracing {
    private static volatile @Nullable Tracer tracer;

    private Tracing() {}

    /** Traced writes, by their revision. Consumers of the feed find there what caused a change. */
    private static final class Revisions {
        private static final int SIZE = 4096;
        private static final AtomicReferenceArray<@Nullable Traced> LATEST = new AtomicReferenceArray<>(SIZE);

        private record Traced(long revision, String traceparent) {}

        static void put(long revision, String traceparent) {
            LATEST.set((int) (revision % SIZE), new Traced(revision, traceparent));
        }

        static @Nullable String find(long revision) {
            Traced found = LATEST.get((int) (revision % SIZE));
            return found == null || found.revision != revision ? null : found.traceparent;
        }
    }

    /** Sets the tracer of this process; null for none. */
    public static void use(@Nullable Tracer newTracer) {
        tracer = newTracer;
    }

    public static boolean isOn() {
        return tracer != null;
    }

    /** See {@link Tracer#request}. */
    public static TraceSpan request(String name, @Nullable String traceparent, boolean trusted) {
        Tracer current = tracer;
        return current == null ? TraceSpan.NONE : current.request(name, traceparent, trusted);
    }

    /** Begins a span below another one; {@link TraceSpan#NONE} if there is none. */
    public static TraceSpan below(@Nullable String traceparent, String name) {
        Tracer current = tracer;
        return current == null || traceparent == null ? TraceSpan.NONE : current.below(traceparent, name);
    }

    /** Begins a span below what caused a change, and takes its place for those who receive the change next. */
    public static TraceSpan ofChange(long revision, String name) {
        TraceSpan span = below(causeOf(revision), name);
        committed(revision, span.traceparent());
        return span;
    }

    /** Records which span has caused a change. */
    public static void committed(long revision, @Nullable String traceparent) {
        if (traceparent != null && isOn()) {
            Revisions.put(revision, traceparent);
        }
    }

    /** The span that caused a recent change; null if it is not traced. */
    public static @Nullable String causeOf(long revision) {
        return isOn() ? Revisions.find(revision) : null;
    }
}
