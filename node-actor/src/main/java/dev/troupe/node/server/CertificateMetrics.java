package dev.troupe.node.server;

import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;

/** The state of a node's certificate, with a kubelet's names. A kubelet has two certificates, a node one for both uses. */
public final class CertificateMetrics {
    private static final LongAdder FAILED_RENEWALS = new LongAdder();

    private CertificateMetrics() {}

    public static void countFailedRenewal() {
        FAILED_RENEWALS.increment();
    }

    /** The failures are gauges, because the library would add {@code _total} to the names of counters. */
    static List<MetricSnapshot> of(X509Certificate certificate, Instant now) {
        long seconds =
                Duration.between(now, certificate.getNotAfter().toInstant()).toSeconds();
        String left = "Time until the node's certificate expires.";
        String failed = "Failed attempts to renew the node's certificate.";
        return List.of(
                gauge("kubelet_certificate_manager_client_ttl_seconds", left, seconds),
                gauge("kubelet_certificate_manager_server_ttl_seconds", left, seconds),
                gauge("kubelet_certificate_manager_client_expiration_renew_errors", failed, FAILED_RENEWALS.sum()),
                gauge("kubelet_server_expiration_renew_errors", failed, FAILED_RENEWALS.sum()));
    }

    private static MetricSnapshot gauge(String name, String help, long value) {
        return GaugeSnapshot.builder()
                .name(name)
                .help(help)
                .dataPoint(GaugeSnapshot.GaugeDataPointSnapshot.builder()
                        .value((double) value)
                        .build())
                .build();
    }
}
