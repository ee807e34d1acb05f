package dev.troupe.node.userns;

import io.prometheus.metrics.core.metrics.Counter;

/** Starts of pods with a user namespace, with a kubelet's names. The counters exist from the first such pod on. */
public final class UserNamespaceMetrics {
    private static final Counter STARTED = Counter.builder()
            .name("kubelet_started_user_namespaced_pods_total")
            .help("Attempts to create the sandbox of a pod with a user namespace.")
            .withoutExemplars()
            .register();

    private static final Counter FAILED = Counter.builder()
            .name("kubelet_started_user_namespaced_pods_errors_total")
            .help("Failed starts of sandboxes and containers of pods with a user namespace.")
            .withoutExemplars()
            .register();

    private UserNamespaceMetrics() {}

    public static void started() {
        STARTED.inc();
    }

    public static void failed() {
        FAILED.inc();
    }
}
