package dev.troupe.nodeprocess.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.view.NodeView;
import dev.troupe.protocol.network.ClusterNetwork;
import dev.troupe.protocol.network.EncryptionKeys;
import dev.troupe.protocol.network.NetworkChange;
import dev.troupe.testkit.Builders;
import dev.troupe.testkit.InMemoryCluster;
import java.io.IOException;
import java.net.DatagramSocket;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class EncryptionWiringTest {

    private static Set<Integer> clearPorts(String settings) {
        return EncryptionWiring.clearPorts(ConfigFactory.parseString(settings).withFallback(ConfigFactory.load()));
    }

    @Test
    void theControlPlaneDoesNotDependOnTheTunnel() {
        assertThat(clearPorts("")).contains(22, 6443, 10_250, 25_521).doesNotContain(0, 5432);
        assertThat(clearPorts("""
                troupe.worker.servers = ["[fd00::1]:7443", "api.example:8443"]
                troupe.persistence.database = "jdbc:postgresql://[fd00::77]/troupe?password=a:99"
                """)).contains(7443, 8443, 5432).doesNotContain(1, 77, 99);
        assertThat(clearPorts("troupe.persistence.database = \"jdbc:postgresql://a:6432,b:6433/troupe\""))
                .contains(6432, 6433);
    }

    @Test
    void aNodeThatStillShowsAKeyHasSomethingToRemove() {
        InMemoryCluster cluster = new InMemoryCluster(InstantSource.system());
        cluster.create(Builders.node("a").annotation(EncryptionKeys.PUBLIC_KEY, "key"));
        cluster.create(Builders.node("b"));
        assertThat(List.of("a", "b", "c"))
                .filteredOn(name -> EncryptionWiring.hasKey(cluster, name))
                .containsExactly("a");
    }

    @Test
    void encryptionIsNotSwitchedIfANodeWouldBeCutOff() {
        ClusterNetwork clear = ClusterNetwork.of("10.17.0.0/16", "10.96.0.0/12");
        ClusterNetwork encrypted = clear.with(ClusterNetwork.Encryption.WIREGUARD);
        List<NodeView> lacking = List.of(
                node("a", clear, EncryptionKeys.SUPPORT, "true"), node("b", clear, EncryptionKeys.SUPPORT, "no wg"));
        assertThatThrownBy(() -> NetworkChange.check(Optional.empty(), lacking, encrypted))
                .hasMessageStartingWith("these nodes cannot encrypt: b (no wg);");
        List<NodeView> sites = List.of(
                node("a", encrypted, EncryptionKeys.SITE, ""), node("b", encrypted, EncryptionKeys.SITE, "home"));
        assertThatThrownBy(() -> NetworkChange.check(Optional.empty(), sites, clear))
                .hasMessageContaining("only be reached through the tunnel: b (site home)");
    }

    @Test
    void encryptionIsRefusedWhileAnotherProgramHasThePort() throws IOException {
        ClusterNetwork clear = ClusterNetwork.of("10.17.0.0/16", "10.96.0.0/12");
        InMemoryCluster cluster = new InMemoryCluster(InstantSource.system());
        cluster.create(Builders.node("a").annotation(NetworkChange.ANNOTATION, NetworkChange.annotation(clear)));
        Supplier<NodeView> node = () -> cluster.existing(ResourceKey.clusterScoped(Resources.NODES, "a"))
                .asNode();
        TunnelPortReport report;
        try (DatagramSocket vpn = new DatagramSocket(0)) {
            new TunnelPortReport("a", vpn.getLocalPort(), () -> true).update(cluster, cluster, Instant.now());
            assertThat(node.get().metadata().annotation(EncryptionKeys.SUPPORT))
                    .as("its own tunnel")
                    .isEqualTo("true");

            report = new TunnelPortReport("a", vpn.getLocalPort(), () -> false);
            report.update(cluster, cluster, Instant.now());
            assertThatThrownBy(() -> NetworkChange.check(
                            Optional.empty(), List.of(node.get()), clear.with(ClusterNetwork.Encryption.WIREGUARD)))
                    .hasMessageContaining("a (UDP port " + vpn.getLocalPort() + " is in use by java (pid ");
        }
        // A process that another test is starting can hold the socket for a moment.
        await().untilAsserted(() -> {
            report.update(cluster, cluster, Instant.now());
            assertThat(node.get().metadata().annotation(EncryptionKeys.SUPPORT)).isEqualTo("true");
        });
    }

    private static NodeView node(String name, ClusterNetwork network, String annotation, String value) {
        return NodeView.of(Builders.node(name)
                .annotation(NetworkChange.ANNOTATION, NetworkChange.annotation(network))
                .annotation(annotation, value)
                .tree());
    }
}
