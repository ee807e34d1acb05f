package dev.troupe.protocol.metrics;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The latest usage that the cluster's nodes have measured. */
@FunctionalInterface
public interface ResourceMetrics {

    /** Asks these nodes. Nodes that do not answer within seconds are missing in the result. */
    CompletionStage<List<NodeUsage>> of(Set<String> nodes);

    /** Asks these nodes for their {@link RecentRequests}: by node, and then by the address of the pod. */
    default CompletionStage<Map<String, Map<String, RequestCounts>>> requests(String namespace, Set<String> nodes) {
        return CompletableFuture.completedFuture(Map.of());
    }
}
