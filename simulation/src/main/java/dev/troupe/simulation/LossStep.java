package dev.troupe.simulation;

import dev.troupe.api.ApiException;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.cluster.nodelifecycle.plan.NodeSummary;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.node.NodeKeys;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.simulation.FindingType;
import dev.troupe.simulation.copy.ClusterCopy;
import dev.troupe.simulation.report.FindingSubject;
import dev.troupe.simulation.report.PlanReporter;
import java.util.List;
import java.util.Set;

/**
 * Lets nodes of a copy fall silent.
 *
 * @param needsMajority whether the control nodes replicate the journal, so that half of them cannot continue
 */
record LossStep(List<String> nodes, CallerRights rights, boolean needsMajority) {

    /**
     * Whoever may taint a node can cause the same.
     *
     * @throws ApiException 403, 404, or 400 for a node that nothing watches
     */
    void authorize(ChangeFeed feed) {
        for (String node : nodes) {
            ResourceKey key = ResourceKey.clusterScoped(Resources.NODES, node);
            rights.require("patch", key);
            if (!NodeSummary.of(feed.find(key).orElseThrow(() -> ApiException.notFound(key)))
                    .managed()) {
                throw ApiException.badRequest(
                        "no agent of Troupe runs on " + node + ", so nothing would notice its loss");
            }
        }
    }

    void run(ClusterCopy copy, PlanReporter report) {
        List<StoredObject> control = copy.feed()
                .list(FeedFilter.of(Resources.NODES)
                        .matching(node -> node.header().labels().containsKey(NodeKeys.CONTROL_LABEL)))
                .objects();
        long left = control.stream()
                .filter(node -> !nodes.contains(node.key().name())
                        && node.asNode().status().isReady())
                .count();
        if (2 * left < control.size() || (2 * left == control.size() && needsMajority)) {
            control.stream()
                    .filter(node -> nodes.contains(node.key().name()))
                    .forEach(node -> report.add(
                            FindingType.NO_CONTROL_PLANE,
                            FindingSubject.of(node),
                            left + " of " + control.size() + " control nodes are left, so the API stops, and no pod is"
                                    + " replaced until enough are back"));
        }
        copy.lose(Set.copyOf(nodes));
    }
}
