package dev.troupe.ingresscertificates;

import dev.troupe.api.ResourceKey;
import dev.troupe.ingresscertificates.plan.Issued;
import dev.troupe.ingresscertificates.plan.State;
import io.prometheus.metrics.core.metrics.Gauge;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Only the control node that runs the controller has these series. */
final class IngressCertificateMetrics {
    private static final Gauge FAILING = Gauge.builder()
            .name("troupe_certificate_failing")
            .help("1 if Troupe cannot issue or renew the certificate of an Ingress or Gateway, else 0.")
            .labelNames("namespace", "secret")
            .withoutExemplars()
            .register();

    private static final Gauge EXPIRATION = Gauge.builder()
            .name("troupe_certificate_expiration_timestamp_seconds")
            .help("When a certificate that Troupe has issued for an Ingress or Gateway expires.")
            .labelNames("namespace", "secret")
            .withoutExemplars()
            .register();

    private final Set<ResourceKey> shown = new HashSet<>();

    void show(ResourceKey secret, State state, @Nullable Issued present) {
        shown.add(secret);
        FAILING.labelValues(secret.namespace(), secret.name()).set(state.failing() ? 1 : 0);
        if (present == null) {
            EXPIRATION.remove(secret.namespace(), secret.name());
        } else {
            EXPIRATION.labelValues(secret.namespace(), secret.name()).set((double)
                    present.notAfter().getEpochSecond());
        }
    }

    /** Removes the series of all other Secrets. */
    void retain(Set<ResourceKey> secrets) {
        for (ResourceKey secret : shown) {
            if (!secrets.contains(secret)) {
                FAILING.remove(secret.namespace(), secret.name());
                EXPIRATION.remove(secret.namespace(), secret.name());
            }
        }
        shown.retainAll(secrets);
    }
}
