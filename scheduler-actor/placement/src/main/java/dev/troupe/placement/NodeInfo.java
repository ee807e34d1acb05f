package dev.troupe.placement;

import dev.troupe.api.select.Taint;
import dev.troupe.api.view.NodeView;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.volume.SizeLimit;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The parts of a Node object that affect scheduling. Updates with equal values, such as heartbeats, can be ignored. */
record NodeInfo(
        String name,
        boolean unschedulable,
        boolean lacksSizeLimit,
        List<Taint> taints,
        Map<String, String> labels,
        long allocatableMillicores,
        long allocatableMemoryBytes,
        long allocatableEphemeralBytes,
        long allocatablePods,
        Map<Integer, Long> allocatableScalars) {

    static NodeInfo of(StoredObject node, ScalarResourceIndex names) {
        NodeView view = node.asNode();
        ResourceAmounts allocatable = ResourceAmounts.of(view.status().allocatable());
        Map<Integer, Long> scalars = new HashMap<>();
        allocatable.scalarNames().forEach(name -> scalars.put(names.number(name), allocatable.get(name)));
        return new NodeInfo(
                node.key().name(),
                view.spec().unschedulable(),
                SizeLimit.isLacking(node),
                view.spec().taints(),
                node.header().labels(),
                allocatable.get(ResourceAmounts.CPU),
                allocatable.get(ResourceAmounts.MEMORY),
                allocatable.get(ResourceAmounts.EPHEMERAL_STORAGE),
                allocatable.get(ResourceAmounts.PODS),
                Map.copyOf(scalars));
    }

    /** The differences from {@code before} that may allow a pending pod to be scheduled. */
    Set<ClusterEvent> since(NodeInfo before) {
        Set<ClusterEvent> news = EnumSet.noneOf(ClusterEvent.class);
        if (!taints.equals(before.taints) || unschedulable != before.unschedulable) {
            news.add(ClusterEvent.NODE_TAINTS);
        }
        if (!labels.equals(before.labels) || lacksSizeLimit != before.lacksSizeLimit) {
            news.add(ClusterEvent.NODE_LABELS);
        }
        if (allocatableMillicores != before.allocatableMillicores
                || allocatableMemoryBytes != before.allocatableMemoryBytes
                || allocatableEphemeralBytes != before.allocatableEphemeralBytes
                || allocatablePods != before.allocatablePods
                || !allocatableScalars.equals(before.allocatableScalars)) {
            news.add(ClusterEvent.NODE_ALLOCATABLE);
        }
        return news;
    }
}
