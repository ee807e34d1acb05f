package dev.troupe.multijvm.extremes;

import dev.troupe.multijvm.Api;
import dev.troupe.multijvm.ClusterUnderTest;
import dev.troupe.multijvm.CommandLineOfTroupe;
import dev.troupe.multijvm.Kubectl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Three control nodes and a worker with no route to other networks, and their clients.
 *
 * @param tenant a user who has no rights until a namespace grants them
 */
record ExtremesCluster(
        ClusterUnderTest nodes, Api administrator, Api tenant, Kubectl kubectl, CommandLineOfTroupe troupe) {
    static final List<String> NODE_NAMES = List.of("node-1", "node-2", "node-3", "node-4");
    static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static final int CONTROL_NODES = 3;
    private static final String DEFINITIONS = "multi-jvm-tests/src/test/resources/extremes/definitions.yaml";

    static ClusterUnderTest startNodes() throws IOException {
        return ClusterUnderTest.withWorkers(ClusterUnderTest.newDirectory(), NODE_NAMES.size(), CONTROL_NODES)
                .started();
    }

    /** Adds the user and the custom kinds. */
    static ExtremesCluster prepare(ClusterUnderTest nodes) throws IOException {
        Kubectl kubectl = Kubectl.of(nodes.kubeconfig());
        CommandLineOfTroupe troupe = new CommandLineOfTroupe(nodes.directory());
        kubectl.apply(Files.readString(troupe.home().resolve(DEFINITIONS)));
        Path tenant = nodes.directory().resolve("tenant.kubeconfig");
        troupe.run("user", "add", "tenant", "--output", tenant.toString());
        kubectl.run("wait", "--for=condition=Established", "crd", "--all", "--timeout=90s");
        return new ExtremesCluster(
                nodes, Api.of(nodes.kubeconfig(), TIMEOUT), Api.of(tenant, TIMEOUT), kubectl, troupe);
    }

    List<String> controlAddresses() {
        return nodes.nodeAddresses().subList(0, CONTROL_NODES);
    }

    List<Long> processIds() {
        return NODE_NAMES.stream().map(nodes::pid).toList();
    }
}
