package dev.troupe.node.server;

import dev.troupe.kubeletapi.UsageSummary;
import dev.troupe.protocol.metrics.ContainerUsage;
import dev.troupe.protocol.metrics.NodeUsage;
import dev.troupe.protocol.metrics.PodMetrics;
import dev.troupe.protocol.metrics.ResourceUsage;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** A kubelet's {@code /metrics/resource}, in Prometheus' text format. */
final class ResourceMetricsText {
    private static final String COUNTER = "counter";
    private static final String GAUGE = "gauge";
    private static final int NANO_DIGITS = 9;
    private static final int MILLI_DIGITS = 3;

    private final StringBuilder text = new StringBuilder();

    private ResourceMetricsText() {}

    /** What one line of each metric is about. */
    private record Subject(String labels, ResourceUsage usage, Instant startedAt) {
        String cpuSeconds() {
            return decimal(usage.cpuNanos(), NANO_DIGITS);
        }

        String workingSet() {
            return Long.toString(usage.workingSetBytes());
        }

        String start() {
            return decimal(startedAt.toEpochMilli(), MILLI_DIGITS);
        }

        private static String decimal(long value, int digits) {
            return BigDecimal.valueOf(value, digits).stripTrailingZeros().toPlainString();
        }
    }

    static String of(NodeUsage node) {
        List<Subject> containers = new ArrayList<>();
        List<Subject> pods = new ArrayList<>();
        for (PodMetrics pod : node.pods()) {
            String labels = "namespace=\"" + pod.pod().namespace() + "\",pod=\""
                    + pod.pod().name() + '"';
            pods.add(new Subject('{' + labels + '}', UsageSummary.total(pod), Instant.EPOCH));
            for (ContainerUsage container : pod.containers()) {
                containers.add(new Subject(
                        "{container=\"" + container.name() + "\"," + labels + '}',
                        container.usage(),
                        container.startedAt()));
            }
        }
        List<Subject> whole = List.of(new Subject("", node.usage(), Instant.EPOCH));
        ResourceMetricsText metrics = new ResourceMetricsText();
        String cpu = "Processor time since the start, in core-seconds";
        String memory = "Current working set in bytes";
        metrics.add("container_cpu_usage_seconds_total", cpu, COUNTER, containers, Subject::cpuSeconds);
        metrics.add("container_memory_working_set_bytes", memory, GAUGE, containers, Subject::workingSet);
        metrics.add("container_start_time_seconds", "Start time in Unix time", GAUGE, containers, Subject::start);
        metrics.add("node_cpu_usage_seconds_total", cpu, COUNTER, whole, Subject::cpuSeconds);
        metrics.add("node_memory_working_set_bytes", memory, GAUGE, whole, Subject::workingSet);
        metrics.add("pod_cpu_usage_seconds_total", cpu, COUNTER, pods, Subject::cpuSeconds);
        metrics.add("pod_memory_working_set_bytes", memory, GAUGE, pods, Subject::workingSet);
        return metrics.text
                .append("# HELP resource_scrape_error Whether the measurement failed\n")
                .append("# TYPE resource_scrape_error gauge\nresource_scrape_error 0\n")
                .toString();
    }

    private void add(String name, String help, String type, List<Subject> subjects, Function<Subject, String> value) {
        if (subjects.isEmpty()) {
            return;
        }
        text.append("# HELP ").append(name).append(' ').append(help).append('\n');
        text.append("# TYPE ").append(name).append(' ').append(type).append('\n');
        for (Subject subject : subjects) {
            text.append(name)
                    .append(subject.labels())
                    .append(' ')
                    .append(value.apply(subject))
                    .append(' ')
                    .append(subject.usage().at().toEpochMilli())
                    .append('\n');
        }
    }
}
