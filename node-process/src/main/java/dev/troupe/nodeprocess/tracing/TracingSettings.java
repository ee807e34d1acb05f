package dev.troupe.nodeprocess.tracing;

import com.typesafe.config.Config;
import dev.troupe.api.GoUrl;
import dev.troupe.pki.Egress;
import dev.troupe.protocol.trace.Tracing;
import java.net.URI;

/**
 * The section {@code troupe.tracing}, with the fields of Kubernetes' TracingConfiguration.
 *
 * @param endpoint where to send traces; empty for nowhere
 * @param samplingRatePerMillion how many of a million requests are traced although their client does not ask for it
 */
public record TracingSettings(String endpoint, int samplingRatePerMillion) {
    static final int MILLION = 1_000_000;

    /** The path of OTLP's HTTP protocol for traces. */
    private static final String PATH = "/v1/traces";

    public TracingSettings {
        if (samplingRatePerMillion < 0 || samplingRatePerMillion > MILLION) {
            throw new IllegalArgumentException(
                    "troupe.tracing.sampling-rate-per-million must be from 0 to 1000000: " + samplingRatePerMillion);
        }
    }

    /** Reads the settings from a configuration with the whole section {@code troupe}. */
    public static TracingSettings from(Config root) {
        Config tracing = root.getConfig("troupe.tracing");
        return new TracingSettings(tracing.getString("endpoint"), tracing.getInt("sampling-rate-per-million"));
    }

    /**
     * Starts to trace, if the configuration says where to.
     *
     * @throws IllegalArgumentException if a setting is invalid
     */
    public static void apply(Config root) {
        TracingSettings settings = from(root);
        if (!settings.endpoint.isEmpty()) {
            OtlpTracer tracer = OtlpTracer.start(settings, root.getString("troupe.node.name"), Egress.ofProcess());
            Runtime.getRuntime().addShutdownHook(new Thread(tracer::close, "troupe-traces"));
            Tracing.use(tracer);
        }
    }

    /** @throws IllegalArgumentException if {@link #apply} would */
    public static void check(Config root) {
        TracingSettings settings = from(root);
        if (!settings.endpoint.isEmpty()) {
            settings.address();
        }
    }

    /** The whole address: {@code localhost:4318} is {@code http://localhost:4318/v1/traces}. */
    URI address() {
        URI address;
        try {
            address = GoUrl.parse(endpoint.contains("://") ? endpoint : "http://" + endpoint)
                    .toUri();
        } catch (IllegalArgumentException malformed) {
            throw invalid();
        }
        boolean http = "http".equals(address.getScheme()) || "https".equals(address.getScheme());
        if (!http) {
            throw invalid();
        }
        return address.getPath().length() > 1 ? address : address.resolve(PATH);
    }

    private IllegalArgumentException invalid() {
        return new IllegalArgumentException(
                "troupe.tracing.endpoint must be HOST:PORT or an http or https URL, not \"" + endpoint + "\"");
    }
}
