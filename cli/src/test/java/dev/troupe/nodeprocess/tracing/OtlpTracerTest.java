package dev.troupe.nodeprocess.tracing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import dev.troupe.host.network.ProxyRules;
import dev.troupe.nodeprocess.tracing.OtlpReceiver.Received;
import dev.troupe.pki.Egress;
import dev.troupe.protocol.trace.TraceSpan;
import dev.troupe.testkit.ForwardProxy;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class OtlpTracerTest {
    private static final String TRACE = "0af7651916cd43dd8448eb211c80319c";
    private static final String CLIENT = "b7ad6b7169203331";
    private static final String SAMPLED = "00-" + TRACE + "-" + CLIENT + "-01";
    private static final String UNSAMPLED = "00-" + TRACE + "-" + CLIENT + "-00";
    private static final int ALL = TracingSettings.MILLION;

    private final OtlpReceiver receiver = new OtlpReceiver();

    OtlpTracerTest() throws IOException {}

    @AfterEach
    void stop() {
        receiver.close();
    }

    private OtlpTracer tracer(int samplingRatePerMillion) {
        return OtlpTracer.start(
                new TracingSettings(receiver.endpoint(), samplingRatePerMillion), "node-1", Egress.ofProcess());
    }

    /** On a busy machine they arrive after the tracer is closed. */
    private List<Received> received(int count) {
        return await().until(receiver::spans, spans -> spans.size() == count);
    }

    @Test
    void continuesTheTraceOfATrustedClient() {
        try (OtlpTracer tracer = tracer(0)) {
            TraceSpan request = tracer.request("POST", SAMPLED, true);
            TraceSpan entity = tracer.below(Objects.requireNonNull(request.traceparent()), "entity");
            entity.end();
            request.end();
        }
        List<Received> spans = received(2);
        assertThat(spans).extracting(Received::name).containsExactly("entity", "POST");
        Received request = spans.getLast();
        assertThat(request).isEqualTo(new Received("POST", TRACE, request.id(), CLIENT, List.of()));
        assertThat(spans.getFirst().parent()).isEqualTo(request.id());
        assertThat(spans.getFirst().trace()).isEqualTo(TRACE);
    }

    @Test
    void sendsThroughTheProxy() throws IOException {
        String collector = "http://collector.test:"
                + new TracingSettings(receiver.endpoint(), 0).address().getPort();
        try (ForwardProxy proxy = new ForwardProxy()) {
            Egress egress = new Egress(new ProxyRules(Map.of("HTTP_PROXY", proxy.url()), List.of()), Map.of());
            try (OtlpTracer tracer = OtlpTracer.start(new TracingSettings(collector, ALL), "node-1", egress)) {
                tracer.request("POST", null, true).end();
            }
            assertThat(received(1).getFirst().name()).isEqualTo("POST");
            assertThat(proxy.passed()).containsExactly("POST " + collector + "/v1/traces");
        }
    }

    @Test
    void otherClientsGetATraceOfTheServersOwn() {
        try (OtlpTracer tracer = tracer(ALL)) {
            tracer.request("POST", SAMPLED, false).end();
        }
        Received request = received(1).getFirst();
        assertThat(request.trace()).isNotEqualTo(TRACE);
        assertThat(request.parent()).isEmpty();
        assertThat(request.links()).containsExactly(TRACE);
    }

    @Test
    void tracesOnlyWhatTheRateOrATrustedClientSelects() {
        try (OtlpTracer tracer = tracer(0)) {
            assertThat(tracer.request("GET", null, true)).isSameAs(TraceSpan.NONE);
            assertThat(tracer.request("GET", "nonsense", true)).isSameAs(TraceSpan.NONE);
            assertThat(tracer.request("GET", SAMPLED, false)).isSameAs(TraceSpan.NONE);
        }
        try (OtlpTracer tracer = tracer(ALL)) {
            assertThat(tracer.request("GET", null, false)).isNotSameAs(TraceSpan.NONE);
            assertThat(tracer.request("GET", UNSAMPLED, true)).isSameAs(TraceSpan.NONE);
        }
    }

    @Test
    void settingsAreOffAndChecked() {
        assertThat(TracingSettings.from(ConfigFactory.load())).isEqualTo(new TracingSettings("", 0));
        assertThat(new TracingSettings("collector:4318", 0).address()).hasToString("http://collector:4318/v1/traces");
        assertThat(new TracingSettings("https://example.com/otlp", 0).address())
                .hasToString("https://example.com/otlp");
        for (String endpoint : List.of("grpc://collector:4317", "a b", "http://")) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> new TracingSettings(endpoint, 0).address())
                    .withMessage("troupe.tracing.endpoint must be HOST:PORT or an http or https URL, not \"" + endpoint
                            + "\"");
        }
        assertThatIllegalArgumentException().isThrownBy(() -> new TracingSettings("", ALL + 1));
    }
}
