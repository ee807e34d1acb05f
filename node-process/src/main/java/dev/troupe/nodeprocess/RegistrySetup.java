package dev.troupe.nodeprocess;

import com.typesafe.config.Config;
import dev.troupe.api.Authority;
import dev.troupe.api.Failures;
import dev.troupe.apiserver.ApiServer;
import dev.troupe.apiserver.ApiServerPorts;
import dev.troupe.apiserver.ApiServerSettings;
import dev.troupe.apiserver.RegistryApi;
import dev.troupe.backup.BackupSettings;
import dev.troupe.backup.Backups;
import dev.troupe.backup.BlobArchive;
import dev.troupe.cluster.membership.NodeTlsContext;
import dev.troupe.kubeletapi.NodeTrust;
import dev.troupe.node.adapter.RegistryHosts;
import dev.troupe.nodeprocess.settings.NodeConfig;
import dev.troupe.protocol.node.NodeAddress;
import dev.troupe.registry.Registry;
import dev.troupe.registry.RegistrySettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.typed.Cluster;

/** Wires the registry of images into a node. */
final class RegistrySetup {
    private RegistrySetup() {}

    /** @param servers the APIs from which this node pulls, as {@code host:port} */
    static void pullFrom(ActorSystem<?> system, NodeConfig node, NodeTrust link, Supplier<List<String>> servers) {
        Path containerd = node.data().resolve("containerd");
        if (Files.isDirectory(containerd)) {
            new RegistryHosts(containerd, link, servers).keep(system);
        }
    }

    /** Starts a control node's API server, with the registry if that is on. */
    static CompletionStage<ApiServer> startApi(
            ActorSystem<?> system, Config config, ApiServerSettings settings, ApiServerPorts ports) {
        return ApiServer.start(settings, ports, ofControlNode(system, config, ports, settings.port()));
    }

    /** The registry is no part of {@code /readyz}: images that are missing must not take a node out of service. */
    private static RegistryApi.Factory ofControlNode(
            ActorSystem<?> system, Config config, ApiServerPorts ports, int port) {
        RegistrySettings settings = RegistrySettings.from(config);
        NodeConfig node = NodeConfig.from(config);
        Supplier<List<URI>> peers = () -> Registry.controlNodes(ports.feed())
                .filter(other -> !other.metadata().name().equals(node.name()))
                .map(other -> Authority.https(NodeAddress.of(other).host(), port))
                .toList();
        pullFrom(
                system,
                node,
                ports.link(),
                () -> Stream.concat(
                                Stream.of(Authority.of(node.address(), port)),
                                peers.get().stream().map(URI::getAuthority))
                        .distinct()
                        .toList());
        if (!settings.enabled()) {
            return (_, _) -> RegistryApi.NONE;
        }
        BackupSettings backups = BackupSettings.from(config);
        return (authorizer, objects) -> {
            try {
                Registry.Surroundings around = new Registry.Surroundings(
                        node.data().resolve("registry"),
                        NodeRuntime.diskBudget(node, config),
                        ports.feed(),
                        ports.kinds(),
                        peers,
                        new NodeTlsContext(ports.link().identity(), ports.link().authorities(), ports.clock()),
                        ports.link().settings().connectTimeout(),
                        backups.place().isEmpty()
                                ? Optional.empty()
                                : Optional.of(
                                        new BlobArchive(backups, backups.place().get())),
                        () -> shipsBackups(Cluster.get(system)),
                        ports.clock());
                Registry registry = new Registry(settings, around, authorizer, objects);
                registry.upkeep().start(system.getWhenTerminated());
                return registry;
            } catch (IOException e) {
                throw new UncheckedIOException("cannot open the registry's files: " + Failures.text(e), e);
            }
        };
    }

    /** The oldest member with the role runs the singleton that ships the journal. */
    private static boolean shipsBackups(Cluster cluster) {
        return StreamSupport.stream(cluster.state().getMembers().spliterator(), false)
                .filter(member -> member.hasRole(Backups.ROLE))
                .reduce((a, b) -> a.isOlderThan(b) ? a : b)
                .filter(oldest ->
                        oldest.uniqueAddress().equals(cluster.selfMember().uniqueAddress()))
                .isPresent();
    }
}
