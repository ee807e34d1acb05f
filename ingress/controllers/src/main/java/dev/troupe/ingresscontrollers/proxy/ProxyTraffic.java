package dev.troupe.ingresscontrollers.proxy;

import com.fasterxml.jackson.core.type.TypeReference;
import dev.troupe.api.ApiException;
import dev.troupe.protocol.log.FailureLog;
import dev.troupe.protocol.metrics.RequestCounts;
import dev.troupe.protocol.usage.RouteCount;
import dev.troupe.protocol.usage.UsageSource;
import dev.troupe.proxy.control.ControlSocket;
import dev.troupe.proxy.control.RouteTraffic;
import dev.troupe.routes.RouteName;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** What the proxy has counted, as the node's metrics and as the usage of routes. Each call asks the proxy, and blocks. */
public final class ProxyTraffic implements MultiCollector {
    private static final FailureLog FAILURES = new FailureLog(LoggerFactory.getLogger(ProxyTraffic.class), "ingress");
    private static final String REQUESTS = "troupe_proxy_requests";
    private static final String DURATIONS = "troupe_proxy_response_duration_seconds";
    private static final int FIRST_ERROR = 500;

    private final Supplier<Optional<List<RouteTraffic>>> source;

    /** For a proxy that is slow to answer: counters that vanish and return would be counted twice. */
    private volatile List<RouteTraffic> last = List.of();

    ProxyTraffic(Supplier<Optional<List<RouteTraffic>>> source) {
        this.source = source;
    }

    /** @param run the node's directory of files that do not survive a reboot */
    public static ProxyTraffic of(Path run) {
        return new ProxyTraffic(() -> ask(run, ControlSocket.TRAFFIC, new TypeReference<List<RouteTraffic>>() {})
                // For a moment there can be two, and the one that starts has counted nothing.
                .map(answers -> answers.stream()
                        .max(Comparator.comparingInt(List::size))
                        .orElse(List.of())));
    }

    /** The recent requests to the pods of a namespace, by address. */
    public static Map<String, RequestCounts> recent(Path run, String namespace) {
        Map<String, RequestCounts> all = new HashMap<>();
        ask(run, ControlSocket.REQUESTS + namespace, new TypeReference<Map<String, RequestCounts>>() {})
                .orElseThrow(() -> ApiException.unavailable("the node's proxy does not answer", 1))
                .forEach(answer -> answer.forEach((pod, counts) -> all.merge(pod, counts, RequestCounts::plus)));
        return all;
    }

    /** The answers of the proxies that listen; empty after a failure. */
    private static <T> Optional<List<T>> ask(Path run, String question, TypeReference<T> type) {
        try {
            List<T> answers = new ArrayList<>();
            for (ProxyProcess process : ProxyProcess.all(run)) {
                if (!process.isDraining() && process.hasStarted()) {
                    answers.add(process.ask(question, type));
                }
            }
            return Optional.of(answers);
        } catch (IOException e) {
            FAILURES.warn("get the requests of", "the proxy", e);
            return Optional.empty();
        }
    }

    private List<RouteTraffic> read() {
        source.get().ifPresent(traffic -> last = traffic);
        return last;
    }

    /** Returns the counts of each route and Service that has had a request. */
    public Map<UsageSource, RouteCount> usage() {
        Map<UsageSource, RouteCount> counts = new HashMap<>();
        for (RouteTraffic traffic : read()) {
            RouteName route = traffic.route();
            traffic.counts()
                    .forEach(count -> counts.merge(
                            UsageSource.of(
                                    UsageSource.Type.ROUTE,
                                    route.namespace(),
                                    route.kind() + '/' + route.name(),
                                    count.service()),
                            new RouteCount(count.requests(), count.code() >= FIRST_ERROR ? count.requests() : 0),
                            RouteCount::plus));
        }
        return counts;
    }

    /** Requests for other metrics do not ask the proxy. */
    @Override
    public MetricSnapshots collect(@Nullable Predicate<String> names) {
        return names == null || names.test(REQUESTS) ? collect() : new MetricSnapshots();
    }

    @Override
    public MetricSnapshots collect() {
        CounterSnapshot.Builder requests = CounterSnapshot.builder()
                .name(REQUESTS)
                .help("Requests to Ingresses and the routes of Gateways, by the status of the response.");
        HistogramSnapshot.Builder durations = HistogramSnapshot.builder()
                .name(DURATIONS)
                .help("Time from the head of a request to the head of its response.");
        for (RouteTraffic traffic : read()) {
            RouteName route = traffic.route();
            Labels labels = Labels.of("kind", route.kind(), "namespace", route.namespace(), "route", route.name());
            traffic.counts()
                    .forEach(count -> requests.dataPoint(CounterSnapshot.CounterDataPointSnapshot.builder()
                            .labels(labels.add("service", count.service()).add("code", Integer.toString(count.code())))
                            .value((double) count.requests())
                            .build()));
            durations.dataPoint(HistogramSnapshot.HistogramDataPointSnapshot.builder()
                    .labels(labels)
                    .classicHistogramBuckets(ClassicHistogramBuckets.of(RouteTraffic.BOUNDS_SECONDS, traffic.buckets()))
                    .sum(traffic.seconds())
                    .build());
        }
        return new MetricSnapshots(requests.build(), durations.build());
    }
}
