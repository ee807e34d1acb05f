package dev.troupe.node.usage;

import dev.troupe.protocol.object.StoredObject;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/** The latest measurement of all containers, with the names and labels that a kubelet's cAdvisor uses. */
final class ContainerMetrics {
    private static final double NANOS_PER_SECOND = 1e9;
    private static final double MILLIS_PER_SECOND = 1000;
    private static final String[] LABELS = {"container", "id", "image", "name", "namespace", "pod"};

    private static volatile List<Sample> latest = List.of();

    /** @param labels the values of {@link #LABELS} */
    private record Sample(List<String> labels, RunningContainer container, Counters counters) {
        double cpuSeconds() {
            return counters.cpuNanos() / NANOS_PER_SECOND;
        }

        double startedAt() {
            return container.startedAt().toEpochMilli() / MILLIS_PER_SECOND;
        }

        Counters.Details details() {
            return counters.details();
        }
    }

    static {
        counter("container_cpu_usage_seconds_total", "CPU time.", Sample::cpuSeconds);
        counter(
                "container_cpu_cfs_periods_total",
                "Periods in which the CPU limit applied.",
                each -> each.details().periods());
        counter(
                "container_cpu_cfs_throttled_periods_total",
                "Periods in which the limit was reached.",
                each -> each.details().throttledPeriods());
        counter(
                "container_cpu_cfs_throttled_seconds_total",
                "Time in which the container waited because of its limit.",
                each -> each.details().throttledNanos() / NANOS_PER_SECOND);
        gauge(
                "container_memory_usage_bytes",
                "Memory with all file pages.",
                each -> each.details().usedBytes());
        gauge(
                "container_memory_working_set_bytes",
                "Memory without the file pages that the kernel can free at once.",
                each -> each.counters().workingSetBytes());
        gauge(
                "container_memory_rss",
                "Memory that belongs to no file, in bytes.",
                each -> each.details().rssBytes());
        gauge(
                "container_memory_cache",
                "File pages in bytes.",
                each -> each.details().cacheBytes());
        gauge(
                "container_memory_swap",
                "Swapped memory in bytes.",
                each -> each.details().swapBytes());
        gauge("container_start_time_seconds", "Start time in Unix time.", Sample::startedAt);
    }

    private ContainerMetrics() {}

    private static void counter(String name, String help, ToDoubleFunction<Sample> value) {
        CounterWithCallback.builder()
                .name(name)
                .help(help)
                .labelNames(LABELS)
                .callback(metric -> latest.forEach(
                        each -> metric.call(value.applyAsDouble(each), each.labels.toArray(String[]::new))))
                .register();
    }

    private static void gauge(String name, String help, ToDoubleFunction<Sample> value) {
        GaugeWithCallback.builder()
                .name(name)
                .help(help)
                .labelNames(LABELS)
                .callback(metric -> latest.forEach(
                        each -> metric.call(value.applyAsDouble(each), each.labels.toArray(String[]::new))))
                .register();
    }

    /** @param counters by container id */
    static void measured(Map<StoredObject, List<RunningContainer>> running, Map<String, Counters> counters) {
        List<Sample> samples = new ArrayList<>();
        running.forEach((pod, containers) -> {
            for (RunningContainer each : containers) {
                Counters found = counters.get(each.id());
                if (found != null) {
                    List<String> labels = List.of(
                            each.name(),
                            each.group(),
                            each.image(),
                            each.id(),
                            pod.key().namespace(),
                            pod.key().name());
                    samples.add(new Sample(labels, each, found));
                }
            }
        });
        latest = List.copyOf(samples);
    }
}
