package dev.troupe.cluster.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.pki.BootstrapTokenSecret;
import dev.troupe.pki.CertificateAuthority;
import dev.troupe.pki.SigningRequest;
import dev.troupe.protocol.join.JoinRequest;
import dev.troupe.protocol.join.NodeCredentials;
import dev.troupe.protocol.network.ClusterNetwork;
import dev.troupe.protocol.node.ClusterVersion;
import dev.troupe.protocol.object.UserInfo;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.RecordedEvents;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Machines that do not fit into the cluster's network. */
class JoiningNetworkTest {
    private static final String SIGNING = SigningRequest.create("k02").pem();
    private static final UserInfo TOKEN =
            new UserInfo("system:bootstrap:abcdef", List.of("system:bootstrappers", BootstrapTokenSecret.NODE_GROUP));
    private static final ClusterNetwork PLAIN = ClusterNetwork.of("10.17.0.0/16", "10.96.0.0/12");

    private final InMemoryCluster cluster = new InMemoryCluster(InstantSource.system());
    private final CertificateAuthority authority = CertificateAuthority.create("ca", Instant.now());

    private NodeJoinHandler handler(ClusterNetwork now, String... disabled) {
        NodeCredentials.Overlay overlay = new NodeCredentials.Overlay(7, 8472, List.of(disabled));
        return new NodeJoinHandler(
                new JoiningSettings(PLAIN, "", false, List.of(), List.of(), overlay, Optional.empty()),
                ClusterNetworkSource.fixed(now),
                new NodeJoinHandler.Parts(
                        "k01",
                        "192.0.2.1",
                        "10.17.0.0/24",
                        () -> NodeCredentials.Control.replicated("KEY", List.of()),
                        () -> authority,
                        Set.of(),
                        cluster,
                        cluster,
                        new RecordedEvents(),
                        InstantSource.system()));
    }

    private static JoinRequest request(String address, ClusterVersion version) {
        return new JoinRequest("k02", List.of("worker"), List.of(address), SIGNING, "", "", version);
    }

    @Test
    void aRetiredMachineIsRefused() {
        JoinRequest older = request("192.0.2.2", new ClusterVersion(6));
        for (NodeJoinHandler other : List.of(
                handler(PLAIN),
                handler(PLAIN.with(ClusterNetwork.Encryption.WIREGUARD)),
                handler(ClusterNetwork.of("10.17.0.0/16,fd17::/56", "10.96.0.0/12,fd96::/108")),
                handler(PLAIN, "pod-network"))) {
            assertThatThrownBy(() -> other.admit(older, TOKEN))
                    .hasMessageContainingAll(
                            "has a Troupe older than 0.5.0",
                            "Stop all nodes",
                            "or upgrade node by node to 0.5.0 first");
            assertThat(other.admit(request("192.0.2.2", ClusterVersion.CURRENT), TOKEN)
                            .podSubnet())
                    .isEqualTo("10.17.1.0/24");
        }
    }

    @Test
    void reportedAddressesAreReservedOnlyWhileNodesEncrypt() {
        NodeJoinHandler encrypting = handler(PLAIN.with(ClusterNetwork.Encryption.WIREGUARD));
        assertThat(encrypting.reservation("10.96.0.1")).get().asString().contains("in the range of Services");
        assertThat(encrypting.reservation("192.0.2.2")).isEmpty();
        assertThat(handler(PLAIN).reservation("10.96.0.1")).isEmpty();
    }

    @Test
    void noWorkerHasAnAddressOfAFurtherServiceCidr() {
        cluster.create((ObjectNode) Json.read("""
                {"apiVersion": "networking.k8s.io/v1", "kind": "ServiceCIDR", "metadata": {"name": "more"},
                 "spec": {"cidrs": ["203.0.113.0/24"]}}"""));

        assertThatThrownBy(() -> handler(PLAIN).admit(request("203.0.113.5", ClusterVersion.CURRENT), TOKEN))
                .hasMessageContaining("is in the range of Services, 203.0.113.0/24");
    }
}
