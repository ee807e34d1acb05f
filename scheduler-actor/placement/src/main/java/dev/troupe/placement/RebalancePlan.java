package dev.troupe.placement;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.Resources;
import dev.troupe.placement.filter.Filter;
import dev.troupe.placement.score.PodTopologySpreadScore;
import dev.troupe.placement.score.Score;
import dev.troupe.protocol.object.StoredObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds pods that the scheduler would now place better. It takes a pod off its node and runs the scheduler's own cycle. Each node that
 * the cycle could select must have fewer pods of the same workload, or as many and clearly less load, even with this pod. So the move
 * back never qualifies.
 */
public final class RebalancePlan {
    /** The least difference between the used shares of two nodes that is worth a restart. */
    private static final double LOAD_GAP = 0.1;

    private static final double ROUNDING = 1e-9;

    private final NodeTable nodes;
    private final DisruptionBudgets budgets = new DisruptionBudgets();
    private final Set<String> available = new HashSet<>();
    private final List<PodInfo> pods;
    private final MovablePods movable;
    private final SchedulingCycle cycle;
    private final String scheduler;

    /**
     * One pod's way.
     *
     * @param to a node that the scheduler would select; others may be as good
     * @param spread by how much the pods of its workload are fewer there
     * @param load the used share of its present node
     * @param allowed whether its disruption budget allows an eviction now
     */
    public record Move(PodInfo pod, StoredObject controller, String to, long spread, double load, boolean allowed) {
        /** The body of the request to the Eviction API; it spares another pod with the same name. */
        public ObjectNode eviction() {
            ObjectNode eviction = Json.object().put("apiVersion", "policy/v1").put("kind", "Eviction");
            eviction.putObject("metadata")
                    .put("name", pod.key().name())
                    .put("namespace", pod.key().namespace());
            eviction.putObject("deleteOptions").putObject("preconditions").put("uid", pod.uid());
            return eviction;
        }

        /** {@code NAMESPACE/NAME} of the pod. */
        public String name() {
            return pod.key().namespace() + '/' + pod.key().name();
        }

        @Override
        public String toString() {
            return name() + " from " + pod.nodeName() + " to " + to;
        }
    }

    /**
     * @param scheduler the {@code schedulerName} of the pods that may move
     * @param weights the weights of that scheduler's scores by name, where they differ from the defaults
     */
    RebalancePlan(ClusterObjects cluster, String scheduler, Map<String, Integer> weights) {
        ScalarResourceIndex names = new ScalarResourceIndex();
        this.scheduler = scheduler;
        this.nodes = new NodeTable(names);
        this.cycle = new SchedulingCycle(Filter.ALL, Score.ALL, weights, 100, new Random(0));
        for (StoredObject node : cluster.list(Resources.NODES, "")) {
            nodes.putNode(node);
            if (isAvailable(node)) {
                available.add(node.key().name());
            }
        }
        cluster.list(Resources.NAMESPACES, "")
                .forEach(each ->
                        nodes.namespaces().put(each.key().name(), each.header().labels()));
        cluster.list(Resources.POD_DISRUPTION_BUDGETS, "").forEach(budgets::put);
        VolumeTable.RESOURCES.forEach(resource -> cluster.list(resource, "").forEach(nodes.volumes()::put));
        this.pods = cluster.list(Resources.PODS, "").stream()
                .map(pod -> PodInfo.of(pod, names))
                .filter(pod -> !pod.finished())
                .sorted(Comparator.comparing(PodInfo::key))
                .toList();
        pods.stream().filter(pod -> !pod.nodeName().isEmpty()).forEach(pod -> nodes.putPod(pod, pod.nodeName()));
        this.movable = new MovablePods(cluster, pods, nodes.volumes());
    }

    /** Whether pods may move to and from this node. */
    public static boolean isAvailable(StoredObject node) {
        return node.asNode().status().isReady() && !node.asNode().spec().unschedulable();
    }

    /** All pods that are not finished. */
    List<PodInfo> pods() {
        return pods;
    }

    /** The useful moves, the most useful first. After one of them, the others may no longer be. */
    List<Move> moves(Predicate<PodInfo> considered) {
        List<Move> moves = new ArrayList<>();
        Set<List<Object>> seen = new HashSet<>();
        for (PodInfo pod : pods) {
            if (available.contains(pod.nodeName()) && pod.schedulerName().equals(scheduler) && considered.test(pod)) {
                movable.controller(pod)
                        .filter(_ -> seen.add(List.of(pod.controllerUid(), pod.nodeName(), pod.claims())))
                        .flatMap(controller -> move(pod, controller))
                        .ifPresent(moves::add);
            }
        }
        moves.sort(Comparator.comparingLong(Move::spread)
                .thenComparingDouble(Move::load)
                .reversed());
        return moves;
    }

    /** Counts the pod on its new node. */
    void assume(Move move) {
        nodes.putPod(move.pod(), move.to());
    }

    private Optional<Move> move(PodInfo pod, StoredObject controller) {
        int from = nodes.placeOf(pod.nodeName());
        double before = load(from);
        PodInfo replacement = pod.unbound();
        nodes.removePod(pod.uid());
        Score company = new PodTopologySpreadScore().prepare(replacement, nodes);
        long here = company.mark(replacement, nodes, from);
        List<Integer> targets = cycle.equallyBest(replacement, nodes);
        boolean better = !targets.isEmpty()
                && targets.stream().allMatch(to -> {
                    long there = company.mark(replacement, nodes, to);
                    return to != from
                            && available.contains(nodes.name(to))
                            && (there < here || (there == here && evensOut(pod, from, to, before)));
                });
        nodes.putPod(pod, pod.nodeName());
        if (!better) {
            return Optional.empty();
        }
        int to = targets.getFirst();
        boolean allowed = budgets.exceededBy(List.of(pod)).isEmpty();
        return Optional.of(new Move(
                pod, controller, nodes.name(to), here - company.mark(replacement, nodes, to), before, allowed));
    }

    /** @param before the load of the pod's node with it; the table is without it */
    private boolean evensOut(PodInfo pod, int from, int to, double before) {
        double gap = before - load(to);
        nodes.putPod(pod, nodes.name(to));
        boolean stillLess = load(to) <= load(from) + ROUNDING;
        nodes.removePod(pod.uid());
        return gap >= LOAD_GAP - ROUNDING && stillLess && load(from) < before;
    }

    /** The largest share of CPU, memory and pods that is requested. */
    private double load(int place) {
        return Math.max(
                share(nodes.usedPods(place), nodes.allocatablePods(place)),
                Math.max(
                        share(nodes.assumedMillicores(place), nodes.allocatableMillicores(place)),
                        share(nodes.assumedMemoryBytes(place), nodes.allocatableMemoryBytes(place))));
    }

    private static double share(long used, long allocatable) {
        return (double) used / Math.max(1, allocatable);
    }
}
