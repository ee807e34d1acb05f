package dev.troupe.cli.chaos;

import dev.troupe.api.Failures;
import dev.troupe.apicommands.access.ClusterDirectory;
import dev.troupe.apicommands.chaos.ChaosTarget;
import dev.troupe.apicommands.chaos.Damage;
import dev.troupe.apicommands.chaos.ScheduledFault;
import dev.troupe.cli.local.LocalCluster;
import dev.troupe.host.file.LockFile;
import dev.troupe.node.chaos.PodDamage;
import dev.troupe.protocol.node.NodeFault;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** The hosts of a local cluster during one run. What is broken is repaired even if this process is killed. */
final class LocalHosts implements ChaosTarget.Hosts {
    /** Damage to a pod ends by itself so much later than the run is to repair it. */
    private static final Duration REPAIR_MARGIN = Duration.ofMinutes(1);

    private final List<String> hosts;
    private final LocalCluster local;
    private final HostDamage damage;
    private final ChaosRepair repair;
    private final OpenDamage open;
    private final RepairProcess afterCrash;

    private LocalHosts(ClusterDirectory directory, List<String> hosts, String namespace, Consumer<String> say)
            throws IOException {
        this.hosts = hosts;
        this.local = new LocalCluster(directory, say);
        this.damage = HostDamage.in(directory, say);
        this.repair = new ChaosRepair(directory, say);
        this.open = new OpenDamage(repair.file(), namespace);
        this.afterCrash = RepairProcess.start(directory, namespace);
    }

    /**
     * First repairs what a killed run has left.
     *
     * @param hosts the names of all, also the database's
     * @throws IllegalStateException if another process runs a scenario in this cluster
     */
    static LocalHosts open(ClusterDirectory directory, List<String> hosts, String namespace, Consumer<String> say)
            throws IOException, InterruptedException {
        ChaosRepair earlier = new ChaosRepair(directory, say);
        try (LockFile _ = LockFile.acquire(earlier.lockFile("chaos-open.lock"))) {
            earlier.refuseSecondRun();
            return new LocalHosts(directory, hosts, namespace, say);
        }
    }

    @Override
    public Runnable inflict(ScheduledFault fault) {
        List<Damage> all = fault.damage(hosts);
        try {
            for (Damage each : all) {
                open.add(each);
                damage.inflict(each);
            }
        } catch (RuntimeException failed) {
            repair(all);
            throw failed;
        }
        return () -> repair(all);
    }

    private void repair(List<Damage> all) {
        for (Damage each : all) {
            damage.repair(each);
            open.remove(each);
        }
    }

    @Override
    public Runnable breakPod(String node, NodeFault fault) {
        if (fault.kind() == NodeFault.Kind.KILL_CONTAINERS) {
            local.node(node).killContainers(fault.targets());
            return () -> {};
        }
        try {
            PodDamage held = PodDamage.begin(
                    new NodeFault(fault.kind(), fault.millis() + REPAIR_MARGIN.toMillis(), fault.targets()));
            return () -> repair(held);
        } catch (IOException e) {
            throw new UncheckedIOException(Failures.text(e), e);
        }
    }

    private void repair(PodDamage held) {
        try {
            held.repair();
        } catch (IOException e) {
            throw new UncheckedIOException(Failures.text(e), e);
        }
    }

    @Override
    public boolean isDamageTimed() {
        return false;
    }

    @Override
    public void finish() throws IOException, InterruptedException {
        repair.repair();
        afterCrash.dismiss();
    }

    @Override
    public void close() throws IOException {
        afterCrash.close();
    }
}
