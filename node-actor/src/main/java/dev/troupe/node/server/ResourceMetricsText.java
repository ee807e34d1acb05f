package dev.troupe.node.server;

import dev.troupe.kubeletapi.UsageSummary;
import dev.troupe.protocol.metrics.ContainerUsage;
import dev.troupe.protocol.metrics.NodeUsage;
import dev.troupe.protocol.metrics.PodMetrics;
import dev.troupe.protocol.metrics.ResourceUsage;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.List;

/** A kubelet's {@code /metrics/resource}. Each sample has the time of its measurement, which metrics-server needs. */
final class ResourceMetricsText {
    private static final PrometheusTextFormatWriter FORMAT = PrometheusTextFormatWriter.create();

    private ResourceMetricsText() {}

    /** The two metrics of containers, of pods or of the node. */
    private record Usage(CounterSnapshot.Builder cpu, GaugeSnapshot.Builder memory) {
        Usage(String prefix) {
            this(
                    CounterSnapshot.builder()
                            .name(prefix + "_cpu_usage_seconds")
                            .help("CPU time since the start, in core-seconds"),
                    gauge(prefix + "_memory_working_set_bytes", "Current working set in bytes"));
        }

        void add(Labels labels, ResourceUsage usage) {
            cpu.dataPoint(CounterDataPointSnapshot.builder()
                    .labels(labels)
                    .value(usage.cpuNanos() / 1e9)
                    .scrapeTimestampMillis(usage.at().toEpochMilli())
                    .build());
            memory.dataPoint(sample(labels, usage.workingSetBytes(), usage));
        }
    }

    static String of(NodeUsage usage) {
        Usage node = new Usage("node");
        Usage pods = new Usage("pod");
        Usage containers = new Usage("container");
        GaugeSnapshot.Builder starts = gauge("container_start_time_seconds", "Start time in Unix time");
        node.add(Labels.EMPTY, usage.usage());
        for (PodMetrics pod : usage.pods()) {
            Labels ofPod = Labels.of(
                    "namespace", pod.pod().namespace(), "pod", pod.pod().name());
            pods.add(ofPod, UsageSummary.total(pod));
            for (ContainerUsage container : pod.containers()) {
                Labels labels = ofPod.add("container", container.name());
                containers.add(labels, container.usage());
                starts.dataPoint(sample(labels, container.startedAt().toEpochMilli() / 1e3, container.usage()));
            }
        }
        MetricSnapshots.Builder all = MetricSnapshots.builder()
                .metricSnapshot(starts.build())
                .metricSnapshot(gauge("resource_scrape_error", "Whether the measurement failed")
                        .dataPoint(GaugeDataPointSnapshot.builder().value(0).build())
                        .build());
        for (Usage each : List.of(node, pods, containers)) {
            all.metricSnapshot(each.cpu().build()).metricSnapshot(each.memory().build());
        }
        // A kubelet writes whole numbers without a fraction.
        return FORMAT.toDebugString(all.build()).replaceAll("(?m)\\.0(?= |$)", "");
    }

    private static GaugeSnapshot.Builder gauge(String name, String help) {
        return GaugeSnapshot.builder().name(name).help(help);
    }

    private static GaugeDataPointSnapshot sample(Labels labels, double value, ResourceUsage measured) {
        return GaugeDataPointSnapshot.builder()
                .labels(labels)
                .value(value)
                .scrapeTimestampMillis(measured.at().toEpochMilli())
                .build();
    }
}
