package dev.troupe.apicommands.chaos;

import dev.troupe.apicommands.chaos.check.WorkloadName;
import dev.troupe.protocol.chaos.ChaosSpan;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The faults of a running cluster. */
final class ClusterFaults implements Breakage.Cause {
    private final ChaosTarget target;
    private final ClusterUnderChaos cluster;
    private final ChaosTarget.Hosts hosts;
    private final FaultAims aims;
    private final RunProgress progress;
    private final ChaosClients clients;

    ClusterFaults(
            ChaosTarget target, ChaosTarget.Hosts hosts, FaultAims aims, ChaosClients clients, RunProgress progress) {
        this.target = target;
        this.cluster = target.cluster();
        this.hosts = hosts;
        this.aims = aims;
        this.clients = clients;
        this.progress = progress;
    }

    @Override
    public ScheduledFault aim(ScheduledFault fault, Predicate<ScheduledFault> mayBegin) throws InterruptedException {
        return aims.aim(fault, mayBegin);
    }

    @Override
    public Breakage choose(ScheduledFault fault) throws InterruptedException {
        if (fault.target() instanceof FaultTarget.Workload(WorkloadName workload)) {
            return new RollingRestartFault(cluster, workload, progress);
        }
        if (fault.pods().isPresent()) {
            return new PodFault(fault, cluster, hosts, aims, progress);
        }
        if (!fault.node().isEmpty() && !target.allows(fault.node())) {
            throw new IllegalStateException(fault.node() + " does not allow chaos");
        }
        return fault.action() == FaultAction.DRAIN_NODE
                ? new NodeDrain(cluster, fault.node(), progress)
                : new HostFault(fault);
    }

    private final class HostFault implements Breakage {
        private final ScheduledFault fault;
        private final List<String> nodes;
        private Runnable repair = () -> {};

        HostFault(ScheduledFault fault) {
            this.fault = fault;
            this.nodes = fault.node().isEmpty() ? List.of() : List.of(fault.node());
        }

        @Override
        public List<ChaosSpan.Subject> subjects() {
            return nodes.stream()
                    .map(node -> new ChaosSpan.Subject("Node", "", node, ""))
                    .toList();
        }

        @Override
        public void inflict() throws InterruptedException {
            repair = hosts.inflict(fault);
        }

        @Override
        public boolean isTimed() {
            return hosts.isDamageTimed();
        }

        @Override
        public void repair() {
            repair.run();
        }

        @Override
        public Optional<String> awaitRecovery(Duration timeout) throws InterruptedException {
            return clients.awaitHealth(nodes, timeout);
        }
    }
}
