package dev.troupe.placement;

import dev.troupe.api.Resources;
import dev.troupe.protocol.object.StoredObject;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One run that spreads pods out, one at a time: the next is evicted when the replacement of the last is Ready. Only pods that existed
 * at its first step move, so it ends whatever the scheduler does. For one thread.
 */
public final class Rebalancing {
    /** The default of how long a replacement may take to become Ready. */
    public static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(5);

    /** A budget counts a replacement a moment after it is Ready. */
    private static final Duration BUDGET_LAG = Duration.ofSeconds(10);

    private final ClusterObjects cluster;
    private final String scheduler;
    private final Map<String, Integer> weights;
    private final Duration timeout;
    private final Set<String> abandoned = new HashSet<>();
    private final Set<String> original = new HashSet<>();
    private final Set<String> known = new HashSet<>();
    private RebalancePlan.@Nullable Move underWay;
    private Instant since = Instant.MIN;

    /** What the caller must do next. */
    public sealed interface Step {
        /** Send the eviction, and call {@link #refused} if it is not accepted. */
        record Evict(RebalancePlan.Move move) implements Step {}

        /** Ask again in a moment. */
        record Wait() implements Step {}

        /** A pod is replaced; ask again. */
        record Replaced(String text) implements Step {}

        /** @param held the moves that disruption budgets forbid */
        record Done(List<RebalancePlan.Move> held) implements Step {}

        /** A replacement does not work, so no further pod may be risked. */
        record Failed(RebalancePlan.Move move, String why) implements Step {}
    }

    /**
     * The result of a dry run.
     *
     * @param held the moves that disruption budgets forbid
     */
    public record Forecast(List<RebalancePlan.Move> moves, List<RebalancePlan.Move> held) {}

    /**
     * @param scheduler the {@code schedulerName} of the pods that may move
     * @param weights the weights of that scheduler's scores by name, where they differ from the defaults
     * @param timeout how long a replacement may take to become Ready
     */
    public Rebalancing(ClusterObjects cluster, String scheduler, Map<String, Integer> weights, Duration timeout) {
        this.cluster = cluster;
        this.scheduler = scheduler;
        this.weights = weights;
        this.timeout = timeout;
    }

    /** What a run would do if nothing else changed. */
    public Forecast forecast() {
        RebalancePlan plan = new RebalancePlan(cluster, scheduler, weights);
        Map<String, RebalancePlan.Move> done = new LinkedHashMap<>();
        while (true) {
            List<RebalancePlan.Move> moves = plan.moves(pod -> !done.containsKey(pod.uid()));
            RebalancePlan.Move move = firstAllowed(moves);
            if (move == null) {
                return new Forecast(List.copyOf(done.values()), moves);
            }
            plan.assume(move);
            done.put(move.pod().uid(), move);
        }
    }

    private static RebalancePlan.@Nullable Move firstAllowed(List<RebalancePlan.Move> moves) {
        return moves.stream().filter(RebalancePlan.Move::allowed).findFirst().orElse(null);
    }

    public Step next(Instant now) {
        if (underWay != null) {
            return follow(underWay, now);
        }
        RebalancePlan plan = new RebalancePlan(cluster, scheduler, weights);
        plan.pods().forEach(pod -> known.add(pod.uid()));
        if (original.isEmpty()) {
            original.addAll(known);
        }
        List<RebalancePlan.Move> moves =
                plan.moves(pod -> original.contains(pod.uid()) && !abandoned.contains(pod.controllerUid()));
        RebalancePlan.Move move = firstAllowed(moves);
        if (move == null) {
            return !moves.isEmpty() && now.isBefore(since.plus(BUDGET_LAG)) ? new Step.Wait() : new Step.Done(moves);
        }
        underWay = move;
        since = now;
        return new Step.Evict(move);
    }

    /** Whether this status says that one pod stays: it is gone, its budget is used up, or it has several budgets. */
    public static boolean isRefusal(int status) {
        return Set.of(404, 409, 429, 500).contains(status);
    }

    /** The last eviction was refused; the other pods of its workload stay too. */
    public void refused() {
        if (underWay != null) {
            abandoned.add(underWay.pod().controllerUid());
        }
        underWay = null;
    }

    private Step follow(RebalancePlan.Move move, Instant now) {
        String controller = move.pod().controllerUid();
        List<StoredObject> pods = cluster.list(Resources.PODS, move.pod().key().namespace()).stream()
                .filter(pod -> pod.header().owners().stream()
                        .anyMatch(owner -> owner.uid().equals(controller)))
                .filter(pod -> !pod.asPod().status().isFinished())
                .toList();
        boolean gone = pods.stream()
                .noneMatch(pod -> pod.header().uid().equals(move.pod().uid()));
        List<StoredObject> fresh =
                pods.stream().filter(pod -> !known.contains(pod.header().uid())).toList();
        boolean ready =
                fresh.isEmpty() ? hasShrunk(move.controller()) : fresh.stream().allMatch(MovablePods::serves);
        if (gone && ready) {
            underWay = null;
            since = now;
            return new Step.Replaced(outcome(move, fresh));
        }
        if (now.isBefore(since.plus(timeout))) {
            return new Step.Wait();
        }
        String what = gone ? "the replacement of " + move.name() + " is not Ready" : move.name() + " has not ended";
        return new Step.Failed(move, what + " after " + timeout.toSeconds() + " s, so no further pod is moved");
    }

    private String outcome(RebalancePlan.Move move, List<StoredObject> fresh) {
        if (fresh.isEmpty()) {
            return "its controller needs no replacement any more";
        }
        StoredObject replacement = fresh.getFirst();
        String node = replacement.header().nodeName();
        String text = replacement.key().name() + " is Ready on " + node;
        if (node.equals(move.pod().nodeName())) {
            abandoned.add(move.pod().controllerUid());
            return text + " again, so the other pods of "
                    + move.controller().key().name() + " stay";
        }
        return text;
    }

    private boolean hasShrunk(StoredObject controller) {
        return cluster.list(controller.key().resource(), controller.key().namespace()).stream()
                .filter(now -> now.header().uid().equals(controller.header().uid()))
                .allMatch(now -> MovablePods.replicas(now) < MovablePods.replicas(controller));
    }
}
