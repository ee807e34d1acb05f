package dev.troupe.apicommands.chaos;

import dev.troupe.api.GoDuration;
import dev.troupe.apicommands.access.ClusterDirectory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One fault of a scenario.
 *
 * @param place in the scenario, for messages: {@code faults[0]}
 * @param at when it begins, from the start of the run
 * @param lasts until it is repaired; zero for faults that need no repair
 */
public record ScheduledFault(
        String place, FaultAction action, Duration at, Duration lasts, FaultTarget target, Details details) {
    /**
     * The fields of single actions.
     *
     * @param from for {@link FaultAction#CUT_LINKS}, the other ends; empty for all nodes and the database
     * @param fromPods for {@link FaultAction#PARTITION_PODS}, a selector for the other side; empty for that of the target
     * @param container the one to kill or pause; empty for all of a pod
     * @param delay for {@link FaultAction#DELAY_NODE}
     */
    public record Details(List<String> from, String fromPods, String container, Duration delay) {
        public Details {
            from = List.copyOf(from);
        }
    }

    /** The node to hit; empty if there is none, or it is not chosen yet. */
    public String node() {
        return target instanceof FaultTarget.Node node ? node.name() : "";
    }

    /** The pods to hit, for actions on pods. */
    public Optional<FaultTarget.Pods> pods() {
        return target instanceof FaultTarget.Pods pods ? Optional.of(pods) : Optional.empty();
    }

    ScheduledFault aimedAt(FaultTarget other) {
        return new ScheduledFault(place, action, at, lasts, other, details);
    }

    ScheduledFault timed(Duration otherAt, Duration otherLength) {
        return new ScheduledFault(place, action, otherAt, otherLength, target, details);
    }

    /** Whether it is still broken when the other one begins, or begins at the same time. */
    boolean isThereWhen(ScheduledFault other) {
        return at.equals(other.at) || at.compareTo(other.at) < 0 && other.at.compareTo(at.plus(lasts)) < 0;
    }

    /** How many pods it breaks. A rolling restart counts as one. */
    int podCount() {
        return target instanceof FaultTarget.Workload
                ? 1
                : pods().map(FaultTarget.Pods::count).orElse(0);
    }

    /** The damage to hosts. @param hosts all of the cluster, also the database's */
    public List<Damage> damage(List<String> hosts) {
        Damage.Kind kind = action.damage().orElse(null);
        if (kind == null) {
            return List.of();
        }
        String node = node();
        return switch (kind) {
            case PACKET_LOSS -> {
                List<String> others = details.from().isEmpty()
                        ? hosts.stream().filter(host -> !host.equals(node)).toList()
                        : details.from();
                List<Damage> cut = new ArrayList<>(List.of(Damage.loss(node, others)));
                others.forEach(other -> cut.add(Damage.loss(other, List.of(node))));
                yield cut;
            }
            case DELAY ->
                List.of(new Damage(kind, node, List.of(), details.delay().toMillis()));
            case DATABASE_STOP, DATABASE_CRASH -> List.of(Damage.of(kind, ClusterDirectory.DATABASE_HOST));
            case FULL_DISK -> List.of(Damage.of(kind, Damage.DISK));
            case POWER_CUT, CRASH, PAUSE, CABLE -> List.of(Damage.of(kind, node));
        };
    }

    /** What chaos did, for the history. @param hit as {@code node-2} or {@code Pod web-1} */
    String deed(String hit) {
        String containers = details.container().isEmpty() ? "containers" : "container " + details.container();
        return switch (action) {
            case DELETE_PODS -> "deleted " + hit;
            case KILL_CONTAINERS -> "killed the " + containers + " of " + hit;
            case PAUSE_CONTAINERS -> "paused the " + containers + " of " + hit;
            case PARTITION_PODS -> "cut " + hit + " off from other pods";
            case RESTART_WORKLOAD -> "restarted " + hit;
            case DRAIN_NODE -> "drained " + hit;
            case KILL_NODE -> "cut the power of " + hit;
            case CRASH_NODE -> "killed Troupe's process on " + hit;
            case PAUSE_NODE -> "paused Troupe's process on " + hit;
            case PARTITION_NODE -> "cut " + hit + " off from the network";
            case CUT_LINKS ->
                "cut " + hit + " off from "
                        + (details.from().isEmpty() ? "the other nodes" : String.join(", ", details.from()));
            case DELAY_NODE -> "delayed the packets of " + hit + " by " + GoDuration.text(details.delay());
            case STOP_DATABASE -> "stopped the database";
            case KILL_DATABASE -> "killed the database";
            case FILL_DISK -> "filled the disk";
        };
    }

    /** As {@code kill-node node-2 for 20s}. */
    @Override
    public String toString() {
        return (action.text() + ' ' + target.text()).strip()
                + (details.from().isEmpty() ? "" : " from " + String.join(", ", details.from()))
                + (details.fromPods().isEmpty() ? "" : " from " + details.fromPods())
                + (lasts.isZero() ? "" : " for " + GoDuration.text(lasts));
    }
}
