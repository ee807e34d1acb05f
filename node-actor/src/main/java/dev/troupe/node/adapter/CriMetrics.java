package dev.troupe.node.adapter;

import com.google.common.base.CaseFormat;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.prometheus.metrics.core.datapoints.Timer;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Histogram;

/** Counts and times the calls of the container runtime, with a kubelet's names and buckets. */
final class CriMetrics implements ClientInterceptor {
    private static final Counter CALLS = counter("kubelet_runtime_operations_total", "Calls of the runtime.");
    private static final Counter ERRORS = counter("kubelet_runtime_operations_errors_total", "Calls that failed.");
    private static final Histogram DURATIONS = Histogram.builder()
            .name("kubelet_runtime_operations_duration_seconds")
            .help("Time of a call of the runtime.")
            .labelNames("operation_type")
            .classicOnly()
            .classicExponentialUpperBounds(0.005, 2.5, 14)
            .withoutExemplars()
            .register();

    private static Counter counter(String name, String help) {
        return Counter.builder()
                .name(name)
                .help(help)
                .labelNames("operation_type")
                .withoutExemplars()
                .register();
    }

    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
        ClientCall<Q, R> call = next.newCall(method, options);
        if (method.getFullMethodName().startsWith("containerd.")) {
            return call; // These wait for events and exits, and are no calls of CRI.
        }
        String operation = operation(method.getFullMethodName());
        return new SimpleForwardingClientCall<>(call) {
            @Override
            public void start(Listener<R> listener, Metadata headers) {
                super.start(measured(operation, listener), headers);
            }
        };
    }

    private static <R> ClientCall.Listener<R> measured(String operation, ClientCall.Listener<R> listener) {
        Timer timer = DURATIONS.labelValues(operation).startTimer();
        return new SimpleForwardingClientCallListener<>(listener) {
            @Override
            public void onClose(Status status, Metadata trailers) {
                timer.close();
                CALLS.labelValues(operation).inc();
                ERRORS.labelValues(operation).inc(status.isOk() ? 0 : 1);
                super.onClose(status, trailers);
            }
        };
    }

    /** A kubelet's name for a method, such as {@code run_podsandbox}. */
    private static String operation(String method) {
        return CaseFormat.UPPER_CAMEL
                .to(CaseFormat.LOWER_UNDERSCORE, method.substring(method.indexOf('/') + 1))
                .replace("pod_sandbox", "podsandbox")
                .replace("update_container_resources", "update_container");
    }
}
