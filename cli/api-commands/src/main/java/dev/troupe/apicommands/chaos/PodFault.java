package dev.troupe.apicommands.chaos;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Failures;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.api.view.PodView;
import dev.troupe.apicommands.chaos.load.Connection;
import dev.troupe.protocol.chaos.ChaosSpan;
import dev.troupe.protocol.node.NodeFault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A fault of some pods. */
final class PodFault implements Breakage {
    private final ScheduledFault fault;
    private final FaultTarget.Pods target;
    private final ClusterUnderChaos cluster;
    private final ChaosTarget.Hosts hosts;
    private final FaultAims aims;
    private final RunProgress progress;
    private final int readyBefore;
    private final List<JsonNode> victims;
    private final List<JsonNode> peers;

    /** The uids of deleted pods, and the ids of killed containers. */
    private final List<String> gone = new ArrayList<>();

    private final List<Runnable> repairs = new ArrayList<>();

    /** Chooses the pods. */
    PodFault(
            ScheduledFault fault,
            ClusterUnderChaos cluster,
            ChaosTarget.Hosts hosts,
            FaultAims aims,
            RunProgress progress)
            throws InterruptedException {
        this.fault = fault;
        this.target = fault.pods().orElseThrow();
        this.cluster = cluster;
        this.hosts = hosts;
        this.aims = aims;
        this.progress = progress;
        this.victims = aims.victims(fault);
        this.readyBefore = PodSelection.replaceable(siblings()).size();
        this.peers = fault.action() == FaultAction.PARTITION_PODS ? aims.peers(fault, victims) : List.of();
    }

    private JsonNode siblings() throws InterruptedException {
        return PodSelection.siblings(aims.list(target), victims);
    }

    @Override
    public boolean isTimed() {
        return hosts.isDamageTimed();
    }

    @Override
    public List<ChaosSpan.Subject> subjects() {
        return victims.stream().map(PodSelection::subject).toList();
    }

    @Override
    public void inflict() throws InterruptedException {
        boolean isDone = false;
        try {
            for (JsonNode pod : victims) {
                hit(pod);
            }
            // Only the receiver sees a pod's own address in packets that went to a Service.
            for (JsonNode peer : peers) {
                cut(peer, victims);
            }
            isDone = true;
        } finally {
            if (!isDone) {
                repair();
            }
        }
    }

    private void hit(JsonNode pod) throws InterruptedException {
        List<String> containers = PodSelection.containers(pod, fault.details().container());
        if (fault.action() == FaultAction.DELETE_PODS) {
            try (Connection connection = cluster.connect()) {
                connection.delete("/api/v1/namespaces/" + target.namespace() + "/pods/" + PodSelection.name(pod));
            }
            gone.add(ObjectMetaView.of(pod).uid());
        } else if (fault.action() == FaultAction.KILL_CONTAINERS) {
            ask(pod, NodeFault.Kind.KILL_CONTAINERS, containers);
            gone.addAll(containers);
        } else if (fault.action() == FaultAction.PAUSE_CONTAINERS) {
            ask(pod, NodeFault.Kind.PAUSE_CONTAINERS, containers);
        } else {
            cut(pod, peers);
        }
    }

    private void cut(JsonNode pod, List<JsonNode> others) throws InterruptedException {
        List<String> targets =
                new ArrayList<>(List.of(PodSelection.containers(pod, "").getFirst()));
        others.forEach(other -> targets.addAll(PodView.of(other).status().podIPs()));
        ask(pod, NodeFault.Kind.CUT_POD, targets);
    }

    private void ask(JsonNode pod, NodeFault.Kind kind, List<String> targets) throws InterruptedException {
        repairs.add(hosts.breakPod(
                PodSelection.node(pod), new NodeFault(kind, fault.lasts().toMillis(), targets)));
    }

    /** Controllers and nodes replace what was deleted or killed. */
    @Override
    public void repair() {
        List<String> failures = new ArrayList<>();
        for (Runnable repair : repairs) {
            try {
                repair.run();
            } catch (RuntimeException e) {
                failures.add(Failures.text(e));
            }
        }
        if (!failures.isEmpty()) {
            throw new IllegalStateException(String.join("; ", failures));
        }
    }

    @Override
    public Optional<String> awaitRecovery(Duration timeout) throws InterruptedException {
        return progress.awaitNone(
                timeout,
                () -> PodSelection.isReplaced(siblings(), readyBefore, gone)
                        ? Optional.empty()
                        : Optional.of("fewer than " + readyBefore + " pods are Ready"));
    }
}
