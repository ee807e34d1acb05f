package dev.troupe.apicommands.chaos;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What a scenario can do, with the fields of a fault that each action has. */
public enum FaultAction {
    /** Deletes pods, which their controllers replace. */
    DELETE_PODS("delete-pods", null, Field.SELECTOR),
    /** Kills the containers and sidecars of pods with SIGKILL; the node restarts them. */
    KILL_CONTAINERS("kill-containers", null, Field.SELECTOR, Field.CONTAINER),
    /** Stops the processes in the containers of pods, as a long garbage collection does. */
    PAUSE_CONTAINERS("pause-containers", null, Field.SELECTOR, Field.CONTAINER, Field.FOR),
    /** Cuts the links between some pods and others, in both directions. */
    PARTITION_PODS("partition-pods", null, Field.SELECTOR, Field.FROM_PODS, Field.FOR),
    /** A rolling restart. */
    RESTART_WORKLOAD("restart-workload", null, Field.NAMESPACE, Field.WORKLOAD),
    /** Cordons a node, and evicts its pods. */
    DRAIN_NODE("drain-node", null, Field.NODE, Field.FOR),
    /** A power failure of a node. */
    KILL_NODE("kill-node", Damage.Kind.POWER_CUT, Field.NODE, Field.FOR),
    /** Kills a node's JVM only. */
    CRASH_NODE("crash-node", Damage.Kind.CRASH, Field.NODE, Field.FOR),
    /** Suspends a node's JVM. */
    PAUSE_NODE("pause-node", Damage.Kind.PAUSE, Field.NODE, Field.FOR),
    /** Disconnects a node from the network. */
    PARTITION_NODE("partition-node", Damage.Kind.CABLE, Field.NODE, Field.FOR),
    /** Cuts the links between a node and others, in both directions. */
    CUT_LINKS("cut-links", Damage.Kind.PACKET_LOSS, Field.NODE, Field.FROM, Field.FOR),
    /** Delays all packets that a node sends. */
    DELAY_NODE("delay-node", Damage.Kind.DELAY, Field.NODE, Field.DELAY, Field.FOR),
    /** Stops the database that the nodes share. */
    STOP_DATABASE("stop-database", Damage.Kind.DATABASE_STOP, Field.FOR),
    /** Kills the database that the nodes share with SIGKILL. */
    KILL_DATABASE("kill-database", Damage.Kind.DATABASE_CRASH, Field.FOR),
    /** Fills the file system with the cluster's data. */
    FILL_DISK("fill-disk", Damage.Kind.FULL_DISK, Field.FOR);

    /** The names of fields in a scenario. An action with {@code node} or {@code selector} also has the other ways to name its target. */
    static final class Field {
        static final String ACTION = "action";
        static final String AT = "at";
        static final String FOR = "for";
        static final String NAMESPACE = "namespace";
        static final String SELECTOR = "selector";
        static final String COUNT = "count";
        static final String NODE = "node";
        static final String NODE_OF = "node-of";
        static final String ACTIVE_CONTROL_NODE = "active-control-node";
        static final String WORKLOAD = "workload";
        static final String CONTAINER = "container";
        static final String FROM_PODS = "from-pods";
        static final String FROM = "from";
        static final String DELAY = "delay";

        private Field() {}
    }

    private final String text;
    private final Optional<Damage.Kind> damage;
    private final Set<String> fields;

    FaultAction(String text, Damage.@Nullable Kind damage, String... fields) {
        this.text = text;
        this.damage = Optional.ofNullable(damage);
        this.fields = Set.of(fields);
    }

    /** Its name in a scenario. */
    public String text() {
        return text;
    }

    /** What it does to a host; empty for actions on pods, and for a drain. */
    public Optional<Damage.Kind> damage() {
        return damage;
    }

    /** Whether it is done to the processes or the network of a pod. */
    boolean needsContainers() {
        return this == KILL_CONTAINERS || this == PAUSE_CONTAINERS || this == PARTITION_PODS;
    }

    Set<String> fields() {
        return fields;
    }

    boolean has(String field) {
        return fields.contains(field);
    }

    public static Optional<FaultAction> parse(String text) {
        return Arrays.stream(values())
                .filter(action -> action.text.equals(text))
                .findFirst();
    }

    /** All names. */
    public static List<String> names() {
        return Arrays.stream(values()).map(FaultAction::text).toList();
    }
}
