package dev.troupe.httpserver;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;

/** The results of health checks, with the names that Kubernetes' components use at the same path. */
public final class HealthMetrics {
    /** The path of these metrics. */
    public static final String PATH = "/metrics/slis";

    private final PrometheusRegistry registry = new PrometheusRegistry();
    private final Gauge latest = Gauge.builder()
            .name("kubernetes_healthcheck")
            .help("The latest result of a health check: 1 for success, 0 for an error.")
            .labelNames("name", "type")
            .register(registry);
    private final Counter results = Counter.builder()
            .name("kubernetes_healthchecks_total")
            .help("The number of results of a health check.")
            .labelNames("name", "type", "status")
            .register(registry);

    public HealthMetrics() {}

    /** The one check of a node's endpoint: that it answers. */
    public static MetricSnapshots ping() {
        HealthMetrics metrics = new HealthMetrics();
        metrics.latest.labelValues("ping", "healthz").set(1);
        return metrics.all();
    }

    /** @param endpoint {@code livez}, {@code readyz} or {@code healthz} */
    public void count(String endpoint, String check, boolean success) {
        latest.labelValues(check, endpoint).set(success ? 1 : 0);
        results.labelValues(check, endpoint, success ? "success" : "error").inc();
    }

    public MetricSnapshots all() {
        return registry.scrape();
    }
}
