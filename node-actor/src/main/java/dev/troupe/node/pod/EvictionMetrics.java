package dev.troupe.node.pod;

import dev.troupe.node.plan.eviction.EvictionRanking;
import io.prometheus.metrics.core.metrics.Gauge;
import java.util.Map;

/** Counts the pods that this node evicts, with a kubelet's name and signals. */
public final class EvictionMetrics {
    private static final Map<String, String> OF_RESOURCE = Map.of(
            EvictionRanking.MEMORY, "memory.available",
            EvictionRanking.PIDS, "pid.available",
            EvictionRanking.DISK, "nodefs.available",
            EvictionRanking.INODES, "nodefs.inodesFree");
    private static final String OF_LIMIT = "ephemeralpodfs.limit";

    /** A gauge, because the library would add {@code _total} to the name of a counter. */
    private static final Gauge EVICTIONS = Gauge.builder()
            .name("kubelet_evictions")
            .help("Pods that the node has evicted since its start.")
            .labelNames("eviction_signal")
            .withoutExemplars()
            .register();

    private EvictionMetrics() {}

    /** Shows all signals with 0: the first eviction of a new series would be no increase. */
    public static void register() {
        OF_RESOURCE.values().forEach(EVICTIONS::initLabelValues);
        EVICTIONS.initLabelValues(OF_LIMIT);
    }

    /** The node is short of a resource. */
    public static void evicted(EvictionRanking.Shortage shortage) {
        EVICTIONS
                .labelValues(OF_RESOURCE.getOrDefault(shortage.resource(), shortage.resource()))
                .inc();
    }

    /** A pod has exceeded one of its limits for the node's disk. */
    static void evictedForLimit() {
        EVICTIONS.labelValues(OF_LIMIT).inc();
    }
}
