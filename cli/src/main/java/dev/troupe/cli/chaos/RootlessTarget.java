package dev.troupe.cli.chaos;

import static dev.troupe.cli.local.RootlessCluster.CONTROL_NODE;

import dev.troupe.apicommands.access.ClusterDirectory;
import dev.troupe.apicommands.access.Credentials;
import dev.troupe.apicommands.chaos.ChaosScenario;
import dev.troupe.apicommands.chaos.ChaosTarget;
import dev.troupe.apicommands.chaos.ClusterFacts;
import dev.troupe.apicommands.chaos.ClusterUnderChaos;
import dev.troupe.apicommands.chaos.Damage;
import dev.troupe.apicommands.chaos.ScheduledFault;
import dev.troupe.apicommands.chaos.url.Vantage;
import dev.troupe.cli.local.RootlessCluster;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** A {@link RootlessCluster}, of which only the workers can be broken. */
final class RootlessTarget extends ChaosTarget {
    private final ClusterDirectory directory;
    private final Consumer<String> say;
    private final ClusterUnderChaos cluster;

    /** @throws IllegalStateException if the cluster does not run */
    RootlessTarget(ClusterDirectory directory, Consumer<String> say) throws IOException {
        RootlessCluster rootless = new RootlessCluster(directory, say);
        rootless.requireRunning();
        Credentials administrator = ClusterUnderChaos.asChaos(Credentials.read(directory.kubeconfig()));
        this.directory = directory;
        this.say = say;
        this.cluster = new ClusterUnderChaos(
                rootless.nodes(), List.of(CONTROL_NODE), List.of(administrator.server()), administrator);
    }

    @Override
    public ClusterUnderChaos cluster() {
        return cluster;
    }

    @Override
    public ClusterFacts facts(ChaosScenario scenario) throws InterruptedException {
        return cluster.facts(scenario, false, false, false, Optional.empty());
    }

    @Override
    public Optional<String> impossibility(ScheduledFault fault) {
        Optional<Damage.Kind> damage = fault.action().damage();
        if (damage.isPresent() && WorkerDamage.actions(damage.get()).isEmpty()) {
            return Optional.of(fault.action().text() + " needs a cluster that root has started; the nodes of this one"
                    + " share one process, and have no network devices, disk or database of their own");
        }
        if (fault.node().equals(CONTROL_NODE) && (damage.isPresent() || !allows(CONTROL_NODE))) {
            return Optional.of(RootlessCluster.CONTROL_NODE_STAYS);
        }
        List<String> from = fault.details().from();
        if (!from.isEmpty() && !from.contains(CONTROL_NODE)) {
            return Optional.of("simulated workers have no links to each other, only to " + CONTROL_NODE);
        }
        return Optional.empty();
    }

    @Override
    public List<String> problems(ScheduledFault fault, Set<String> nodes) {
        return impossibility(fault).map(cause -> fault.place() + ": " + cause).stream()
                .toList();
    }

    /** The control node runs pods only if it is alone. */
    @Override
    public boolean allows(String node) {
        return !node.equals(CONTROL_NODE) || cluster.nodes().size() == 1;
    }

    @Override
    public Vantage vantage() {
        return new Vantage.Local(
                List.of(),
                node -> {
                    throw new IOException(node + " has no network of its own");
                },
                List.of(),
                false);
    }

    @Override
    public Hosts open(String namespace) throws IOException, InterruptedException {
        return LocalHosts.open(directory, cluster.nodes(), namespace, say);
    }
}
