package dev.troupe.cli.chaos;

import dev.troupe.apicommands.access.ClusterDirectory;
import dev.troupe.apicommands.chaos.Damage;
import dev.troupe.cli.local.ClusterState;
import dev.troupe.cli.local.LocalCluster;
import dev.troupe.cli.local.LocalDatabase;
import dev.troupe.cli.local.LocalDisk;
import dev.troupe.cli.local.LocalNode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Breaks parts of a local cluster, and repairs them. */
public final class ClusterDamage implements HostDamage {
    private final LocalCluster cluster;
    private final LocalDisk disk;
    private final List<Damage> losses = new ArrayList<>();

    public ClusterDamage(LocalCluster cluster) {
        this.cluster = cluster;
        this.disk = cluster.disk();
    }

    /** Breaks it; returns when it is broken. */
    @Override
    public void inflict(Damage damage) {
        switch (damage.kind()) {
            case POWER_CUT -> node(damage).kill();
            case CRASH -> node(damage).crash();
            case PAUSE -> node(damage).pause();
            case CABLE -> node(damage).partition();
            case PACKET_LOSS -> lose(damage, true);
            case DELAY -> cluster.host(damage.host()).delay(damage.delayMillis());
            case DATABASE_STOP -> onDatabases(damage, LocalDatabase::stop, LocalNode::stopDatabase);
            case DATABASE_CRASH -> onDatabases(damage, LocalDatabase::kill, LocalNode::killDatabase);
            case FULL_DISK -> disk.fill();
        }
    }

    /** Repairs it, also if it works already, or if another process has broken it. A node that was killed is then Ready. */
    @Override
    public void repair(Damage damage) {
        switch (damage.kind()) {
            case POWER_CUT, CRASH -> node(damage).start();
            case PAUSE -> {
                if (node(damage).isRunning()) {
                    node(damage).resume();
                } else {
                    node(damage).start();
                }
            }
            case CABLE -> node(damage).heal();
            case PACKET_LOSS -> lose(damage, false);
            case DELAY -> cluster.host(damage.host()).delay(0);
            case DATABASE_STOP, DATABASE_CRASH -> startSharedDatabase();
            case FULL_DISK -> {
                disk.free();
                startSharedDatabase(); // without space for its log it ends
            }
        }
    }

    /** Without a shared database, the database's host stands for all nodes. */
    private void onDatabases(Damage damage, Consumer<LocalDatabase> shared, Consumer<LocalNode> embedded) {
        if (hasSharedDatabase()) {
            shared.accept(cluster.database());
        } else if (damage.host().equals(ClusterDirectory.DATABASE_HOST)) {
            cluster.nodes().forEach(node -> embedded.accept(cluster.node(node.name())));
        } else {
            embedded.accept(node(damage));
        }
    }

    /** A node starts its own. */
    private void startSharedDatabase() {
        if (hasSharedDatabase()) {
            cluster.database().start();
        }
    }

    private boolean hasSharedDatabase() {
        return cluster.state().flatMap(ClusterState::databaseHost).isPresent();
    }

    private LocalNode node(Damage damage) {
        return cluster.node(damage.host());
    }

    /** A host has one set of rules, for all damage that affects it at the time. */
    private synchronized void lose(Damage damage, boolean begins) {
        if (begins) {
            losses.add(damage);
        } else {
            losses.remove(damage);
        }
        List<String> senders = losses.stream()
                .filter(loss -> loss.host().equals(damage.host()))
                .flatMap(loss -> loss.senders().stream())
                .distinct()
                .toList();
        cluster.host(damage.host()).loseFrom(senders);
    }
}
