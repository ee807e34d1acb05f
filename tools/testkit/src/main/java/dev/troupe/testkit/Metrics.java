package dev.troupe.testkit;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.DataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;

/** Reads the metrics of this process. They count since its start, so tests compare two values or use own labels. */
public final class Metrics {
    private Metrics() {}

    /**
     * The value of a counter or a gauge, or the number of a histogram's observations; 0 if there is none.
     *
     * @param name without {@code _total}
     * @param labels names and values
     */
    public static double value(String name, String... labels) {
        return value(PrometheusRegistry.defaultRegistry.scrape(), name, labels);
    }

    /** The same among these metrics. */
    public static double value(MetricSnapshots metrics, String name, String... labels) {
        Labels wanted = Labels.of(labels);
        return metrics.stream()
                .filter(metric -> metric.getMetadata().getName().equals(name))
                .flatMap(metric -> metric.getDataPoints().stream())
                .filter(point -> point.getLabels().equals(wanted))
                .mapToDouble(Metrics::value)
                .sum();
    }

    private static double value(DataPointSnapshot point) {
        return switch (point) {
            case CounterDataPointSnapshot counter -> counter.getValue();
            case GaugeDataPointSnapshot gauge -> gauge.getValue();
            case HistogramDataPointSnapshot histogram -> histogram.getCount();
            default -> throw new IllegalArgumentException("no single value: " + point);
        };
    }
}
