package dev.troupe.nodeprocess.tracing;

import dev.troupe.nodeprocess.tracing.OtlpReceiver.Received;
import dev.troupe.pki.Egress;
import dev.troupe.protocol.trace.Tracing;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Traces all requests of this process while it is open. */
public final class TracedProcess implements AutoCloseable {
    private final OtlpReceiver collector = new OtlpReceiver();
    private final OtlpTracer tracer = OtlpTracer.start(
            new TracingSettings(collector.endpoint(), TracingSettings.MILLION), "test", Egress.ofProcess());

    public TracedProcess() throws IOException {
        Tracing.use(tracer);
    }

    /** The names of the spans from a request down to the first one with this name; empty if there is none. */
    public List<String> pathTo(String name) {
        tracer.flush();
        List<Received> spans = collector.spans();
        Map<String, Received> byId = spans.stream().collect(Collectors.toMap(Received::id, Function.identity()));
        @Nullable
        Received next = spans.stream()
                .filter(span -> span.name().equals(name))
                .findFirst()
                .orElse(null);
        List<String> path = new ArrayList<>();
        while (next != null) {
            path.addFirst(next.name());
            next = byId.get(next.parent());
        }
        return path;
    }

    @Override
    public void close() {
        Tracing.use(null);
        tracer.close();
        collector.close();
    }
}
