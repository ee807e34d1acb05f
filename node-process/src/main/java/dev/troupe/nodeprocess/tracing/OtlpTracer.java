package dev.troupe.nodeprocess.tracing;

import dev.troupe.pki.Egress;
import dev.troupe.protocol.trace.TraceSpan;
import dev.troupe.protocol.trace.Tracer;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporterBuilder;
import io.opentelemetry.sdk.common.export.ProxyOptions;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.BatchSpanProcessor;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import java.net.URI;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Sends spans to a collector: by OTLP over HTTP, in batches, on a thread of its own. */
public final class OtlpTracer implements Tracer, AutoCloseable {
    private static final String HEADER = "traceparent";
    private static final long CLOSE_SECONDS = 2;

    private final SdkTracerProvider provider;
    private final io.opentelemetry.api.trace.Tracer tracer;

    private OtlpTracer(SdkTracerProvider provider) {
        this.provider = provider;
        this.tracer = provider.get("dev.troupe");
    }

    /** @param node this node's name */
    static OtlpTracer start(TracingSettings settings, String node, Egress egress) {
        ExporterLog.install();
        OtlpHttpSpanExporter exporter = exporter(settings.address(), egress);
        Sampler unasked = settings.samplingRatePerMillion() == 0
                ? Sampler.alwaysOff()
                : Sampler.traceIdRatioBased((double) settings.samplingRatePerMillion() / TracingSettings.MILLION);
        Resource resource = Resource.create(Attributes.builder()
                .put("service.name", "troupe")
                .put("service.instance.id", node)
                .put("k8s.node.name", node)
                .build());
        return new OtlpTracer(SdkTracerProvider.builder()
                .setSampler(Sampler.parentBased(unasked))
                .setResource(resource)
                .addSpanProcessor(BatchSpanProcessor.builder(exporter).build())
                .build());
    }

    private static OtlpHttpSpanExporter exporter(URI collector, Egress egress) {
        OtlpHttpSpanExporterBuilder exporter = OtlpHttpSpanExporter.builder()
                .setEndpoint(collector.toString())
                .setProxy(ProxyOptions.create(egress.proxies()));
        egress.proxyHeaders(collector).forEach(exporter::addHeader);
        if (collector.getScheme().equals("https")) {
            exporter.setSslContext(Egress.context(egress.trust()), egress.trust());
        }
        return exporter.build();
    }

    @Override
    public TraceSpan request(String name, @Nullable String traceparent, boolean trusted) {
        Context client = traceparent == null ? Context.root() : context(traceparent);
        SpanBuilder span = tracer.spanBuilder(name).setSpanKind(SpanKind.SERVER);
        if (trusted) {
            span.setParent(client);
        } else {
            span.setNoParent();
            SpanContext linked = Span.fromContext(client).getSpanContext();
            if (linked.isValid()) {
                span.addLink(linked);
            }
        }
        return of(span.startSpan());
    }

    @Override
    public TraceSpan below(String traceparent, String name) {
        return of(tracer.spanBuilder(name).setParent(context(traceparent)).startSpan());
    }

    /** An invalid header counts as none. */
    private static Context context(String traceparent) {
        return W3CTraceContextPropagator.getInstance().extract(Context.root(), traceparent, Header.ONLY);
    }

    private static TraceSpan of(Span span) {
        return span.getSpanContext().isSampled() ? new Exported(span) : TraceSpan.NONE;
    }

    /** Sends the spans that have ended. */
    void flush() {
        provider.forceFlush().join(CLOSE_SECONDS, TimeUnit.SECONDS);
    }

    @Override
    public void close() {
        provider.shutdown().join(CLOSE_SECONDS, TimeUnit.SECONDS);
    }

    /** Shows one header's value as all headers of a request. */
    private enum Header implements TextMapGetter<String> {
        ONLY;

        @Override
        public Iterable<String> keys(String value) {
            return List.of(HEADER);
        }

        @Override
        public @Nullable String get(@Nullable String value, String name) {
            return name.equals(HEADER) ? value : null;
        }
    }

    private record Exported(Span span) implements TraceSpan {
        @Override
        public String traceparent() {
            SpanContext context = span.getSpanContext();
            return "00-" + context.getTraceId() + "-" + context.getSpanId() + "-"
                    + context.getTraceFlags().asHex();
        }

        @Override
        public void put(String name, String value) {
            span.setAttribute(name, value);
        }

        @Override
        public void failed(String why) {
            span.setStatus(StatusCode.ERROR, why);
        }

        @Override
        public void end() {
            span.end();
        }
    }
}
