package dev.troupe.scheduler.plan;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.Resources;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.scheduler.plan.filter.DynamicResourcesFit;
import dev.troupe.scheduler.plan.filter.Filter;
import dev.troupe.scheduler.plan.filter.VolumeBinding;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Says where pods could run if their local volumes went with them. */
public final class Relocation {
    /** Volumes and devices are left out, because those of the present pods tie them to their node. */
    private static final List<Filter> FILTERS = Filter.ALL.stream()
            .filter(filter -> !(filter instanceof VolumeBinding || filter instanceof DynamicResourcesFit))
            .toList();

    private Relocation() {}

    /** The cause for each of these nodes that could not run all the pods together. */
    public static Map<String, String> obstacles(ChangeFeed feed, List<StoredObject> pods, List<String> candidates) {
        ScalarResourceIndex names = new ScalarResourceIndex();
        NodeTable nodes = new NodeTable(names);
        for (StoredObject namespace :
                feed.list(FeedFilter.of(Resources.NAMESPACES)).objects()) {
            nodes.namespaces().put(namespace.key().name(), namespace.header().labels());
        }
        feed.list(FeedFilter.of(Resources.NODES)).objects().forEach(nodes::putNode);
        feed.list(FeedFilter.of(Resources.PODS)).objects().stream()
                .filter(pod -> !pod.header().nodeName().isEmpty())
                .map(pod -> PodInfo.of(pod, names))
                .filter(pod -> !pod.finished())
                .forEach(pod -> nodes.putPod(pod, pod.nodeName()));
        List<PodInfo> moving =
                pods.stream().map(pod -> PodInfo.of(unbound(pod), names)).toList();
        Map<String, String> obstacles = new HashMap<>();
        for (String node : candidates) {
            moving.forEach(pod -> nodes.removePod(pod.uid()));
            for (PodInfo pod : moving) {
                obstacle(pod, nodes, nodes.placeOf(node))
                        .ifPresent(why -> obstacles.putIfAbsent(
                                node, "cannot run " + pod.key().name() + " (" + why + ")"));
                nodes.putPod(pod, node);
            }
        }
        return obstacles;
    }

    private static StoredObject unbound(StoredObject pod) {
        ObjectNode tree = pod.tree();
        Json.child(tree, "spec").remove("nodeName");
        return StoredObject.of(pod.key(), tree);
    }

    private static Optional<String> obstacle(PodInfo pod, NodeTable nodes, int place) {
        if (place == NodeTable.UNKNOWN) {
            return Optional.of("the node is gone");
        }
        return FILTERS.stream()
                .filter(filter -> filter.concerns(pod, nodes))
                .map(filter -> filter.prepare(pod, nodes))
                .filter(filter -> !filter.passes(pod, nodes, place))
                .findFirst()
                .map(filter -> String.join(", ", filter.reasons(pod, nodes, place)));
    }
}
