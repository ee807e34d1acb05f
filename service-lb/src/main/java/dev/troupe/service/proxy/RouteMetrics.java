package dev.troupe.service.proxy;

import dev.troupe.routes.Found;
import dev.troupe.routes.RouteName;
import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import io.prometheus.metrics.core.datapoints.DistributionDataPoint;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.snapshots.Unit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The requests of each route, as long as the proxy serves it. */
public final class RouteMetrics {
    static final Counter REQUESTS = Counter.builder()
            .name("troupe_proxy_requests_total")
            .help("Requests to Ingresses and the routes of Gateways, by the status of the response.")
            .labelNames("kind", "namespace", "route", "service", "code")
            .withoutExemplars()
            .register();
    private static final Histogram DURATIONS = Histogram.builder()
            .name("troupe_proxy_response_duration_seconds")
            .help("Time from the head of a request to the head of its response.")
            .labelNames("kind", "namespace", "route")
            .classicOnly()
            .withoutExemplars()
            .register();

    private final Map<RouteName, Series> served = new ConcurrentHashMap<>();

    private record Outcome(String service, int code) {}

    private static final class Series {
        final Map<Outcome, CounterDataPoint> counters = new ConcurrentHashMap<>();
        volatile @Nullable DistributionDataPoint durations;
    }

    /** Counts the requests of these rules from now on, and drops the series of Services that their routes no longer have. */
    public void serve(Stream<Found> rules) {
        Map<RouteName, Set<String>> services = new HashMap<>();
        rules.forEach(found -> {
            Set<String> own = services.computeIfAbsent(found.route(), _ -> new HashSet<>(Set.of("")));
            found.rule().services().forEach(service -> own.add(service.service()));
        });
        services.forEach((route, kept) -> drop(route, served.computeIfAbsent(route, _ -> new Series()), kept));
    }

    /** Drops the series of the routes that are gone. */
    public void forget(Predicate<RouteName> gone) {
        served.keySet().stream().filter(gone).forEach(this::forget);
    }

    public void forget(RouteName route) {
        if (served.remove(route) instanceof Series series) {
            drop(route, series, Set.of());
            DURATIONS.remove(route.kind(), route.namespace(), route.name());
        }
    }

    private static void drop(RouteName route, Series series, Set<String> kept) {
        for (Outcome outcome : List.copyOf(series.counters.keySet())) {
            if (!kept.contains(outcome.service())) {
                series.counters.remove(outcome);
                REQUESTS.remove(labels(route, outcome));
            }
        }
    }

    private static String[] labels(RouteName route, Outcome outcome) {
        return new String[] {
            route.kind(), route.namespace(), route.name(), outcome.service(), Integer.toString(outcome.code())
        };
    }

    /** @param service {@code namespace/name}; empty if the rule has none */
    void count(RouteName route, String service, int code, long nanos) {
        if (served.get(route) instanceof Series series) {
            series.counters
                    .computeIfAbsent(
                            new Outcome(service, code), outcome -> REQUESTS.labelValues(labels(route, outcome)))
                    .inc();
            DistributionDataPoint durations = series.durations;
            if (durations == null) {
                durations = DURATIONS.labelValues(route.kind(), route.namespace(), route.name());
                series.durations = durations;
            }
            durations.observe(Unit.nanosToSeconds(nanos));
        }
    }
}
