package dev.troupe.apicommands.chaos;

import dev.troupe.apicommands.chaos.url.Vantage;
import dev.troupe.protocol.node.NodeFault;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The kind of cluster that a scenario breaks: a local one, or a {@link MachineTarget}. */
public abstract class ChaosTarget {
    public abstract ClusterUnderChaos cluster();

    /** Reads what a scenario is compared with. */
    public abstract ClusterFacts facts(ChaosScenario scenario) throws InterruptedException;

    /** Why this kind of cluster can never take a fault, so that no other advice would help; empty if it may. */
    public Optional<String> impossibility(ScheduledFault fault) {
        return Optional.empty();
    }

    /**
     * Why this kind of cluster cannot take a fault, beyond what {@link ScenarioCheck} finds.
     *
     * @param nodes those on which it could break something
     */
    public abstract List<String> problems(ScheduledFault fault, Set<String> nodes);

    /** Whether this node and its pods may be broken. */
    public abstract boolean allows(String node);

    /** How this machine reaches the cluster's Services. */
    public abstract Vantage vantage();

    /** Begins a run. @param namespace that the run creates for its clients */
    public abstract Hosts open(String namespace) throws IOException, InterruptedException;

    /** The hosts during one run. */
    public interface Hosts extends AutoCloseable {
        /** Breaks a node, its links, the database or the disk. Returns the repair. What it broke before a failure is repaired. */
        Runnable inflict(ScheduledFault fault) throws InterruptedException;

        /** Kills or pauses containers, or cuts the links of a pod. Returns the repair. */
        Runnable breakPod(String node, NodeFault fault) throws InterruptedException;

        /** Whether damage lasts for its whole time, even if the run is stopped. */
        boolean isDamageTimed();

        /** Repairs what is left, and removes the run's namespace. */
        void finish() throws IOException, InterruptedException;

        @Override
        void close() throws IOException;
    }
}
