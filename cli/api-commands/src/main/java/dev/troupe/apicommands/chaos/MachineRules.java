package dev.troupe.apicommands.chaos;

import dev.troupe.api.GoDuration;
import dev.troupe.apicommands.chaos.FaultAction.Field;
import dev.troupe.protocol.node.NodeChaosState;
import dev.troupe.protocol.node.NodeFault;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What a scenario must keep on machines. Pure functions.
 *
 * @param nodes what each node has said; without those that have not answered, or are too old for faults
 */
record MachineRules(Map<String, NodeChaosState> nodes) {
    private static final Duration SHORTEST = Duration.ofSeconds(1);

    /** What a node does for an action; empty for those that it could not undo by itself, and for those that need only the API. */
    static Optional<NodeFault.Kind> kind(FaultAction action) {
        return switch (action) {
            case KILL_CONTAINERS -> Optional.of(NodeFault.Kind.KILL_CONTAINERS);
            case PAUSE_CONTAINERS -> Optional.of(NodeFault.Kind.PAUSE_CONTAINERS);
            case PARTITION_PODS -> Optional.of(NodeFault.Kind.CUT_POD);
            case CRASH_NODE -> Optional.of(NodeFault.Kind.CRASH);
            case PAUSE_NODE -> Optional.of(NodeFault.Kind.PAUSE);
            case PARTITION_NODE -> Optional.of(NodeFault.Kind.PARTITION);
            case CUT_LINKS -> Optional.of(NodeFault.Kind.CUT_LINKS);
            case DELETE_PODS,
                    RESTART_WORKLOAD,
                    DRAIN_NODE,
                    KILL_NODE,
                    DELAY_NODE,
                    STOP_DATABASE,
                    KILL_DATABASE,
                    FILL_DISK -> Optional.empty();
        };
    }

    boolean allows(String node) {
        NodeChaosState state = nodes.get(node);
        return state != null && state.enabled();
    }

    /** @param hit the existing nodes that the fault can hit */
    List<String> problems(ScheduledFault fault, Set<String> hit) {
        if (fault.action().damage().isPresent() && kind(fault.action()).isEmpty()) {
            return List.of(fault.place() + ": " + fault.action().text() + " works only in local clusters");
        }
        return hit.stream()
                .sorted()
                .flatMap(node -> problem(fault, node).stream())
                .map(problem -> fault.place() + ": " + problem)
                .toList();
    }

    private Optional<String> problem(ScheduledFault fault, String node) {
        NodeChaosState state = nodes.get(node);
        if (state == null) {
            return Optional.of(node + " does not say whether it allows chaos");
        }
        if (!state.enabled()) {
            return Optional.of("chaos is not switched on on " + node
                    + "; its administrator can add troupe.chaos.enabled = true to its node.conf, and restart it");
        }
        Duration longest = Duration.ofMillis(state.longestMillis());
        boolean fits = fault.lasts().compareTo(SHORTEST) >= 0 && fault.lasts().compareTo(longest) <= 0;
        return fits || !fault.action().has(Field.FOR)
                ? Optional.empty()
                : Optional.of("a fault of " + node + " must last between 1s and " + GoDuration.text(longest)
                        + " (troupe.chaos.longest-fault)");
    }
}
