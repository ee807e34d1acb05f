package dev.troupe.consistencytests.fault;

import dev.troupe.apicommands.access.ClusterDirectory;
import dev.troupe.apicommands.chaos.Damage;
import dev.troupe.cli.chaos.ClusterDamage;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * A temporary fault in a cluster.
 *
 * @param kind of fault
 * @param where the affected part, for humans
 * @param begin starts it
 * @param end ends it
 */
public record Fault(FaultKind kind, String where, Runnable begin, Runnable end) {
    private static final String DATABASE = ClusterDirectory.DATABASE_HOST;

    /** A fault of this kind in a random place; every second one hits the journal's leader. */
    static Fault random(FaultKind kind, ChaosCluster cluster, Random random) {
        List<String> names = cluster.nodeNames();
        String any = names.get(random.nextInt(names.size()));
        String name = random.nextBoolean() ? cluster.leader().orElse(any) : any;
        String database = cluster.hasSharedDatabase() ? DATABASE : name;
        return switch (kind) {
            case POWER_CUT ->
                new Fault(
                        kind,
                        name,
                        () -> cluster.cutPower(List.of(name)),
                        () -> cluster.node(name).start());
            case BLACKOUT -> new Fault(kind, "all nodes", () -> cluster.cutPower(names), cluster::startAll);
            case WIPED_DISK ->
                new Fault(kind, name, () -> cluster.cutPower(List.of(name)), () -> {
                    cluster.node(name).wipe();
                    cluster.node(name).start();
                });
            case HUNG_DISK ->
                new Fault(
                        kind,
                        name,
                        () -> cluster.disk(name).hang(true),
                        () -> cluster.disk(name).hang(false));
            case CRASH -> of(kind, cluster, Damage.of(Damage.Kind.CRASH, name));
            case PAUSE -> of(kind, cluster, Damage.of(Damage.Kind.PAUSE, name));
            case CABLE -> of(kind, cluster, Damage.of(Damage.Kind.CABLE, name));
            case ONE_WAY -> of(kind, cluster, Damage.loss(name, some(others(names, name), random)));
            case SPLIT -> of(kind, cluster, pairs(names, random));
            case DATABASE_UNREACHABLE -> of(kind, cluster, cutFromDatabase(some(names, random)));
            case DATABASE_RESTART -> of(kind, cluster, Damage.of(Damage.Kind.DATABASE_STOP, database));
            case DATABASE_CRASH -> of(kind, cluster, Damage.of(Damage.Kind.DATABASE_CRASH, database));
            case FULL_DISK ->
                new Fault(kind, database, cluster.disk(database).space()::fill, () -> {
                    cluster.disk(database).space().free();
                    // A server without space for its log ends.
                    cluster.damage().repair(Damage.of(Damage.Kind.DATABASE_CRASH, database));
                });
        };
    }

    private static Fault of(FaultKind kind, ChaosCluster cluster, Damage damage) {
        return of(kind, cluster, List.of(damage));
    }

    private static Fault of(FaultKind kind, ChaosCluster cluster, List<Damage> all) {
        ClusterDamage damage = cluster.damage();
        String where = all.size() == 1
                ? all.getFirst().where()
                : all.stream().map(Damage::where).toList().toString();
        return new Fault(kind, where, () -> all.forEach(damage::inflict), () -> all.forEach(damage::repair));
    }

    private static List<Damage> cutFromDatabase(List<String> nodes) {
        List<Damage> lost = new ArrayList<>();
        nodes.forEach(node -> lost.add(Damage.loss(node, List.of(DATABASE))));
        lost.add(Damage.loss(DATABASE, nodes));
        return lost;
    }

    /** Directed pairs of nodes, at least one. */
    private static List<Damage> pairs(List<String> names, Random random) {
        List<Damage> lost = new ArrayList<>();
        while (lost.isEmpty()) {
            for (String receiver : names) {
                List<String> senders = others(names, receiver).stream()
                        .filter(sender -> random.nextBoolean())
                        .toList();
                if (!senders.isEmpty()) {
                    lost.add(Damage.loss(receiver, senders));
                }
            }
        }
        return lost;
    }

    private static List<String> others(List<String> names, String name) {
        return names.stream().filter(other -> !other.equals(name)).toList();
    }

    /** Some of them, at least one. */
    private static List<String> some(List<String> names, Random random) {
        List<String> some = new ArrayList<>(names);
        some.removeIf(name -> random.nextBoolean());
        return some.isEmpty() ? List.of(names.get(random.nextInt(names.size()))) : List.copyOf(some);
    }

    @Override
    public String toString() {
        return kind + " of " + where;
    }
}
