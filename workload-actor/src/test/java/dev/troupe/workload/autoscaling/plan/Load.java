package dev.troupe.workload.autoscaling.plan;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.troupe.api.Json;
import dev.troupe.api.Kinds;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.defaults.Defaults;
import dev.troupe.protocol.metrics.ContainerUsage;
import dev.troupe.protocol.metrics.PodMetrics;
import dev.troupe.protocol.metrics.ResourceUsage;
import dev.troupe.testkit.Builders;
import dev.troupe.testkit.PodBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Workloads whose pods all use the same. */
final class Load {
    private static final Duration WINDOW = Duration.ofSeconds(10);
    private static final long NANOS_PER_MILLI = 1_000_000;

    private Load() {}

    /** @param yaml without the target; it gets Kubernetes' defaults */
    static AutoscalerSpec spec(String yaml) {
        try {
            ObjectNode autoscaler = Json.object();
            autoscaler.set("spec", Json.read(Json.write(new YAMLMapper().readTree(yaml))));
            Defaults.apply(Kinds.builtIn().get(Resources.HORIZONTAL_POD_AUTOSCALERS), autoscaler);
            return AutoscalerSpec.of(autoscaler.path("spec"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Pods that have been ready for an hour.
     *
     * @param usedMillis thousandths of a core that each uses, besides 16Mi of memory
     * @param requestedMillis 0 for no request
     */
    static ScaledWorkload of(int replicas, long usedMillis, long requestedMillis, Instant now) {
        List<ScaledPod> pods = new ArrayList<>();
        Map<String, PodMetrics> usage = new HashMap<>();
        Instant started = now.minus(Duration.ofHours(1));
        PodBuilder builder = Builders.pod("default", "pod").ready(started);
        if (requestedMillis > 0) {
            builder.request("cpu", requestedMillis + "m");
        }
        ScaledPod pod = ScaledPod.of(builder.stored());
        for (int i = 0; i < replicas; i++) {
            pods.add(new ScaledPod(
                    "pod-" + i, pod.uid(), pod.phase(), false, started, pod.ready(), pod.readySince(), pod.spec()));
            usage.put("pod-" + i, usage("pod-" + i, usedMillis, now));
        }
        return new ScaledWorkload("default", replicas, replicas, LastScaler.SOMEBODY_ELSE, null, pods, usage, Map.of());
    }

    private static PodMetrics usage(String name, long usedMillis, Instant now) {
        ResourceUsage usage = new ResourceUsage(now, WINDOW, 0, usedMillis * NANOS_PER_MILLI, 16L << 20);
        return new PodMetrics(
                new ResourceKey(Resources.PODS, "default", name),
                name,
                List.of(new ContainerUsage("main", now, usage)));
    }
}
