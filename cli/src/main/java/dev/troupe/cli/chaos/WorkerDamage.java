package dev.troupe.cli.chaos;

import dev.troupe.apicommands.chaos.Damage;
import dev.troupe.cli.local.RootlessCluster;
import dev.troupe.protocol.node.WorkerAction;
import java.util.Optional;

/** Breaks and repairs the simulated workers of a cluster without root. */
record WorkerDamage(RootlessCluster cluster) implements HostDamage {
    /** The actions that begin and end a kind of damage. */
    record Actions(WorkerAction begin, WorkerAction end) {}

    /** Empty for damage that a simulated worker cannot take. */
    static Optional<Actions> actions(Damage.Kind kind) {
        return switch (kind) {
            case POWER_CUT -> Optional.of(new Actions(WorkerAction.KILL, WorkerAction.START));
            case CRASH -> Optional.of(new Actions(WorkerAction.CRASH, WorkerAction.START));
            case PAUSE -> Optional.of(new Actions(WorkerAction.PAUSE, WorkerAction.RESUME));
            case CABLE, PACKET_LOSS -> Optional.of(new Actions(WorkerAction.PARTITION, WorkerAction.HEAL));
            case DELAY, DATABASE_STOP, DATABASE_CRASH, FULL_DISK -> Optional.empty();
        };
    }

    @Override
    public void inflict(Damage damage) {
        if (hasEffect(damage)) {
            cluster.perform(damage.host(), actions(damage.kind()).orElseThrow().begin());
        }
    }

    /** The workers of a stopped cluster are whole when it starts again. */
    @Override
    public void repair(Damage damage) {
        if (hasEffect(damage) && cluster.isRunning()) {
            cluster.perform(damage.host(), actions(damage.kind()).orElseThrow().end());
        }
    }

    /** A worker's only link leads to the control node, and is cut at the worker's end. */
    private static boolean hasEffect(Damage damage) {
        return damage.kind() != Damage.Kind.PACKET_LOSS || damage.senders().contains(RootlessCluster.CONTROL_NODE);
    }
}
