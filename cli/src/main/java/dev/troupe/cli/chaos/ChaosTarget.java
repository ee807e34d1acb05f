package dev.troupe.cli.chaos;

import java.io.IOException;
import java.util.List;

/** The kind of cluster that a plan breaks: a {@link LocalTarget} or a {@link MachineTarget}. */
public abstract sealed class ChaosTarget permits LocalTarget, MachineTarget {
    abstract ClusterUnderChaos cluster();

    /** Reads what a plan is compared with. */
    abstract ClusterFacts facts(ChaosPlan plan) throws InterruptedException;

    /** Why this kind of cluster cannot run the plan, beyond what {@link PlanCheck} finds. */
    abstract List<String> problems(ChaosPlan plan) throws InterruptedException;

    /** Begins a run. @param namespace that the run creates for its clients */
    abstract Hosts open(String namespace) throws IOException;

    /** The hosts during one run. */
    interface Hosts extends AutoCloseable {
        /** Breaks a node, its links, the database or the disk. Returns the repair. What it broke before a failure is repaired. */
        Runnable inflict(PlannedFault fault) throws InterruptedException;

        /** Whether pods on this node may be broken. */
        boolean allows(String node);

        void killContainers(String node, List<String> ids) throws InterruptedException;

        /** Repairs what is left, and removes the run's namespace. */
        void finish() throws IOException, InterruptedException;

        @Override
        void close() throws IOException;
    }
}
