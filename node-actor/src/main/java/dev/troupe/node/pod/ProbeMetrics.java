package dev.troupe.node.pod;

import dev.troupe.node.probe.ProbeAnswer;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.snapshots.Unit;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The results and durations of probes, with a kubelet's names, as long as their pods are on this node. */
final class ProbeMetrics {
    private static final Counter RESULTS = Counter.builder()
            .name("prober_probe_total")
            .help("Probes by their result.")
            .labelNames("pod_uid", "namespace", "pod", "container", "probe_type", "result")
            .withoutExemplars()
            .register();
    private static final Histogram DURATIONS = Histogram.builder()
            .name("prober_probe_duration_seconds")
            .help("Time until a probe has its result.")
            .labelNames("namespace", "pod", "container", "probe_type")
            .classicOnly()
            .withoutExemplars()
            .register();
    private static final Map<String, Set<Series>> BY_POD = new ConcurrentHashMap<>();

    private record Series(String uid, String namespace, String pod, String container, String type, String result) {
        String[] ofResults() {
            return new String[] {uid, namespace, pod, container, type, result};
        }

        String[] ofDurations() {
            return new String[] {namespace, pod, container, type};
        }
    }

    private ProbeMetrics() {}

    static void answered(Pod pod, ProbeManager.Slot slot, ProbeAnswer answer, long nanos) {
        String result = switch (answer) {
            case ProbeAnswer.Success _, ProbeAnswer.Warning _ -> "successful";
            case ProbeAnswer.Failure _ -> "failed";
            case ProbeAnswer.Unknown _ -> "unknown";
        };
        ObjectMeta of = pod.getMetadata();
        Series series = new Series(
                of.getUid(),
                of.getNamespace(),
                of.getName(),
                slot.container(),
                slot.kind().title(),
                result);
        BY_POD.computeIfAbsent(series.uid(), _ -> ConcurrentHashMap.newKeySet()).add(series);
        RESULTS.labelValues(series.ofResults()).inc();
        DURATIONS.labelValues(series.ofDurations()).observe(Unit.nanosToSeconds(nanos));
    }

    static void forget(String podUid) {
        for (Series series : Objects.requireNonNullElse(BY_POD.remove(podUid), Set.<Series>of())) {
            RESULTS.remove(series.ofResults());
            DURATIONS.remove(series.ofDurations());
        }
    }
}
