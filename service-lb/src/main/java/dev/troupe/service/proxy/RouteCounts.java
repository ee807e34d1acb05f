package dev.troupe.service.proxy;

import dev.troupe.protocol.usage.RouteCount;
import dev.troupe.protocol.usage.UsageSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/** Reads the counters of {@link RouteMetrics} for the past of usage. */
public final class RouteCounts {
    private RouteCounts() {}

    /** For each route and Service that has had a request. */
    public static Map<UsageSource, RouteCount> read() {
        Map<UsageSource, RouteCount> counts = new HashMap<>();
        RouteMetrics.REQUESTS.collect().getDataPoints().forEach(counter -> {
            Function<String, String> label =
                    name -> Objects.requireNonNullElse(counter.getLabels().get(name), "");
            long requests = (long) counter.getValue();
            counts.merge(
                    UsageSource.of(
                            UsageSource.Type.ROUTE,
                            label.apply("namespace"),
                            label.apply("kind") + '/' + label.apply("route"),
                            label.apply("service")),
                    new RouteCount(requests, label.apply("code").startsWith("5") ? requests : 0),
                    RouteCount::plus);
        });
        return counts;
    }
}
