package dev.troupe.apicommands.chaos;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.apicommands.chaos.check.UserCommands;
import dev.troupe.apicommands.chaos.check.WorkloadName;
import dev.troupe.apicommands.chaos.load.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Finds the nodes and pods that faults hit. Its methods throw {@link IllegalStateException} if there are none. */
final class FaultAims {
    private static final Duration COMMAND_TIMEOUT = Duration.ofMinutes(1);

    private final ChaosTarget target;
    private final ClusterUnderChaos cluster;
    private final UserCommands commands;
    private final Random random;

    FaultAims(ChaosTarget target, UserCommands commands, Random random) {
        this.target = target;
        this.cluster = target.cluster();
        this.commands = commands;
        this.random = random;
    }

    /** See {@link Breakage.Cause#aim}. */
    ScheduledFault aim(ScheduledFault fault, Predicate<ScheduledFault> mayBegin) throws InterruptedException {
        List<FaultTarget> candidates = new ArrayList<>();
        switch (fault.target()) {
            case FaultTarget.AnyNode _ ->
                cluster.nodes().forEach(node -> candidates.add(new FaultTarget.Node(node, "")));
            case FaultTarget.ActiveControlNode active ->
                candidates.add(new FaultTarget.Node(cluster.activeControlNode(), active.text()));
            case FaultTarget.NodeOf(FaultTarget.Pods pods) -> {
                for (JsonNode pod : candidates(pods, PodSelection::ready)) {
                    candidates.add(
                            new FaultTarget.Node(PodSelection.node(pod), "the node of " + PodSelection.name(pod)));
                }
            }
            case FaultTarget.Cluster _, FaultTarget.Node _, FaultTarget.Pods _, FaultTarget.Workload _ -> {
                return fault;
            }
        }
        Collections.shuffle(candidates, random);
        List<ScheduledFault> aimed = candidates.stream().map(fault::aimedAt).toList();
        List<ScheduledFault> possible = aimed.stream()
                .filter(each ->
                        target.allows(each.node()) && !each.details().from().contains(each.node()))
                .toList();
        if (possible.isEmpty()) {
            return aimed.getFirst(); // whose refusal gives the cause
        }
        return possible.stream().filter(mayBegin).findFirst().orElse(possible.getFirst());
    }

    /** The pods that an action on pods hits now. */
    List<JsonNode> victims(ScheduledFault fault) throws InterruptedException {
        FaultTarget.Pods pods = fault.pods().orElseThrow();
        List<JsonNode> allowed = candidates(pods, PodSelection::replaceable).stream()
                .filter(pod -> target.allows(PodSelection.node(pod)))
                .toList();
        if (allowed.isEmpty()) {
            throw new IllegalStateException("the nodes of its pods do not allow chaos");
        }
        List<JsonNode> victims = PodSelection.some(allowed, pods.count(), random);
        victims.forEach(pod -> PodSelection.objection(fault, pod).ifPresent(objection -> {
            throw new IllegalStateException(objection);
        }));
        return victims;
    }

    /** The other side of a partition between pods. */
    List<JsonNode> peers(ScheduledFault fault, List<JsonNode> victims) throws InterruptedException {
        FaultTarget.Pods pods = fault.pods().orElseThrow();
        String selector = fault.details().fromPods().isEmpty()
                ? pods.selector()
                : fault.details().fromPods();
        List<JsonNode> peers =
                PodSelection.peers(list(new FaultTarget.Pods(pods.namespace(), selector, 1, List.of())), victims);
        if (peers.isEmpty()) {
            throw new IllegalStateException("no other pod runs in " + pods.namespace()
                    + (selector.isEmpty() ? "" : " with " + selector) + ", so there is no link to cut");
        }
        return peers;
    }

    /** Never empty. @param usual gives the candidates of a list, unless a command names them */
    private List<JsonNode> candidates(FaultTarget.Pods pods, Function<JsonNode, List<JsonNode>> usual)
            throws InterruptedException {
        String where = " in " + pods.namespace() + (pods.selector().isEmpty() ? "" : " with " + pods.selector());
        if (pods.command().isEmpty()) {
            List<JsonNode> found = usual.apply(list(pods));
            if (found.isEmpty()) {
                throw new IllegalStateException("no pod is Ready" + where);
            }
            return found;
        }
        List<String> names = commands.podNames(pods.command(), COMMAND_TIMEOUT);
        List<JsonNode> running = PodSelection.running(list(pods));
        List<JsonNode> named = new ArrayList<>();
        for (String name : new LinkedHashSet<>(names)) {
            named.add(running.stream()
                    .filter(pod -> PodSelection.name(pod).equals(name))
                    .findFirst()
                    .orElseThrow(() -> new IllegalStateException(
                            pods.command().getFirst() + " prints " + name + ", but no such pod runs" + where)));
        }
        return named;
    }

    JsonNode list(FaultTarget.Pods pods) throws InterruptedException {
        try (Connection connection = cluster.connect()) {
            return connection.read(pods.path());
        }
    }

    /** Finds what an aimed fault would hit now, and returns the nodes on which it could break something. */
    Set<String> rehearse(ScheduledFault fault) throws InterruptedException {
        List<JsonNode> pods = new ArrayList<>();
        if (fault.target() instanceof FaultTarget.Workload(WorkloadName workload)) {
            String selector = RollingRestartFault.selector(cluster, workload);
            pods.addAll(PodSelection.running(list(new FaultTarget.Pods(workload.namespace(), selector, 1, List.of()))));
        } else if (fault.target() instanceof FaultTarget.Pods named) {
            pods.addAll(candidates(named, PodSelection::replaceable));
            boolean isAllowed = pods.stream().map(PodSelection::node).allMatch(target::allows);
            List<JsonNode> victims = isAllowed ? victims(fault) : List.of();
            if (fault.action() == FaultAction.PARTITION_PODS) {
                pods.addAll(peers(fault, victims));
            }
        }
        Set<String> nodes = pods.stream().map(PodSelection::node).collect(Collectors.toCollection(HashSet::new));
        nodes.add(fault.node());
        nodes.retainAll(cluster.nodes());
        return nodes;
    }
}
