package dev.troupe.cli.chaos;

import dev.troupe.api.Authority;
import dev.troupe.apicommands.access.ClusterDirectory;
import dev.troupe.apicommands.access.Credentials;
import dev.troupe.apicommands.access.LocalNodeStatus;
import dev.troupe.apicommands.chaos.ChaosScenario;
import dev.troupe.apicommands.chaos.ChaosTarget;
import dev.troupe.apicommands.chaos.ClusterFacts;
import dev.troupe.apicommands.chaos.ClusterUnderChaos;
import dev.troupe.apicommands.chaos.FaultAction;
import dev.troupe.apicommands.chaos.ScheduledFault;
import dev.troupe.apicommands.chaos.url.Vantage;
import dev.troupe.cli.local.ClusterState;
import dev.troupe.cli.local.ClusterState.NodeState;
import dev.troupe.cli.local.LocalCluster;
import dev.troupe.cli.local.LocalHost;
import dev.troupe.host.network.NetworkNamespace;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** A cluster of {@code troupe up}. This process breaks and repairs its hosts. */
public final class LocalTarget extends ChaosTarget {
    private final ClusterDirectory directory;
    private final LocalCluster local;
    private final ClusterState state;
    private final ClusterUnderChaos cluster;
    private final Consumer<String> say;

    private LocalTarget(ClusterDirectory directory, Consumer<String> say) throws IOException {
        this.directory = directory;
        this.local = new LocalCluster(directory, say);
        this.cluster = cluster(directory, local);
        this.state = local.state().orElseThrow();
        this.say = say;
    }

    /** @throws IllegalStateException if there is no cluster */
    public static ChaosTarget in(ClusterDirectory directory, Consumer<String> say) throws IOException {
        return directory.isRootless() ? new RootlessTarget(directory, say) : new LocalTarget(directory, say);
    }

    @Override
    public ClusterUnderChaos cluster() {
        return cluster;
    }

    @Override
    public ClusterFacts facts(ChaosScenario scenario) throws InterruptedException {
        return cluster.facts(
                scenario,
                state.databaseHost().isPresent(),
                has(scenario, FaultAction.DELAY_NODE) && LocalHost.canDelay(),
                state.runtime().equals("containerd"),
                has(scenario, FaultAction.FILL_DISK) ? local.disk().sharedWith() : Optional.empty());
    }

    private static boolean has(ChaosScenario scenario, FaultAction action) {
        return scenario.possibleFaults().stream().anyMatch(fault -> fault.action() == action);
    }

    @Override
    public List<String> problems(ScheduledFault fault, Set<String> nodes) {
        return List.of();
    }

    @Override
    public boolean allows(String node) {
        return true;
    }

    @Override
    public Vantage vantage() {
        return new Vantage.Local(
                cluster.nodes(),
                node -> NetworkNamespace.socket(local.node(node).networkNamespace()),
                state.underlayNetworks(),
                state.isolated());
    }

    @Override
    public Hosts open(String namespace) throws IOException, InterruptedException {
        return LocalHosts.open(directory, names(state.hosts()), namespace, say);
    }

    /**
     * The local cluster in this directory.
     *
     * @throws IllegalStateException if there is none
     */
    private static ClusterUnderChaos cluster(ClusterDirectory directory, LocalCluster local) throws IOException {
        ClusterState state = local.state()
                .orElseThrow(
                        () -> new IllegalStateException("no cluster in " + directory.root() + "; run troupe up first"));
        List<URI> servers = state.controlNodes().stream()
                .map(node -> Authority.https(node.address(), LocalNodeStatus.API_PORT))
                .toList();
        return new ClusterUnderChaos(
                names(state.nodes()),
                names(state.controlNodes()),
                servers,
                ClusterUnderChaos.asChaos(Credentials.read(directory.kubeconfig())));
    }

    private static List<String> names(List<NodeState> nodes) {
        return nodes.stream().map(NodeState::name).toList();
    }
}
