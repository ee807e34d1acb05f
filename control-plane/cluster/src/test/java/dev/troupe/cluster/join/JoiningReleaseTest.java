package dev.troupe.cluster.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.pki.BootstrapTokenSecret;
import dev.troupe.pki.CertificateAuthority;
import dev.troupe.pki.NodeIdentity;
import dev.troupe.pki.Pem;
import dev.troupe.pki.SigningRequest;
import dev.troupe.protocol.join.JoinRequest;
import dev.troupe.protocol.join.NodeCredentials;
import dev.troupe.protocol.network.ClusterNetwork;
import dev.troupe.protocol.node.ClusterVersion;
import dev.troupe.protocol.node.NodeKeys;
import dev.troupe.protocol.node.OldestRelease;
import dev.troupe.protocol.object.UserInfo;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.RecordedEvents;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Which machines may join with a request that names no version. */
class JoiningReleaseTest {
    private static final int CURRENT = ClusterVersion.CURRENT.number();
    private static final int LAST = OldestRelease.CLUSTER_VERSION.number();
    private static final UserInfo TOKEN =
            new UserInfo("system:bootstrap:abcdef", List.of(BootstrapTokenSecret.CONTROL_GROUP));
    private static final NodeCredentials.Control SECRETS =
            NodeCredentials.Control.replicated("KEY", List.of("192.0.2.1:25521"));
    private static final ClusterNetwork NETWORK = ClusterNetwork.of("10.17.0.0/16", "10.96.0.0/12");

    private final InMemoryCluster cluster = new InMemoryCluster(InstantSource.system());
    private final CertificateAuthority authority = CertificateAuthority.create("ca", Instant.now());
    private final SigningRequest signing = SigningRequest.create("k09");
    private final NodeJoinHandler handler = new NodeJoinHandler(
            new JoiningSettings(
                    NETWORK,
                    "api:6443",
                    false,
                    List.of(),
                    List.of(),
                    new NodeCredentials.Overlay(7, 8472),
                    Optional.empty()),
            ClusterNetworkSource.fixed(NETWORK),
            new NodeJoinHandler.Parts(
                    "k01",
                    "192.0.2.1",
                    "10.17.0.0/24",
                    () -> SECRETS,
                    () -> authority,
                    Set.of("api"),
                    cluster,
                    cluster,
                    new RecordedEvents(),
                    InstantSource.system()));

    JoiningReleaseTest() {
        node("k01", NodeKeys.CONTROL_LABEL, CURRENT);
    }

    private void node(String name, String label, int version) {
        ObjectNode node = Json.object().put("apiVersion", "v1").put("kind", "Node");
        node.putObject("metadata").put("name", name).putObject("labels").put(label, "");
        node.putObject("status").putArray("declaredFeatures").add("TroupeClusterVersion" + version);
        cluster.create(node);
    }

    private JoinRequest request(String role, String certificate) {
        return new JoinRequest("k09", List.of(role), List.of("192.0.2.9"), signing.pem(), certificate);
    }

    private NodeCredentials joinWithoutVersion(String role, String certificate) {
        ObjectNode body = (ObjectNode) request(role, certificate).toJson();
        return handler.admit(JoinRequest.read(body.without("clusterVersion")), TOKEN);
    }

    private String certificate(NodeIdentity.Role role, CertificateAuthority signer) {
        return Pem.certificate(
                NodeIdentity.certify(signer, signing.keys().getPublic(), "k09", List.of("k09"), role, Instant.now()));
    }

    private void assertRefusedAsControlNode(String certificate) {
        assertThatThrownBy(() -> joinWithoutVersion(JoinRequest.CONTROL, certificate))
                .hasMessageContainingAll("install the cluster's version", OldestRelease.WAY);
    }

    @Test
    void aNewControlNodeNeedsTheVersionThatAllOthersHave() {
        node("k02", "worker", LAST);

        assertRefusedAsControlNode("");
        assertThat(handler.admit(request(JoinRequest.CONTROL, ""), TOKEN).control())
                .isEqualTo(SECRETS);
    }

    @Test
    void aRetiredControlNodeLetsNoOtherIn() {
        node("k02", NodeKeys.CONTROL_LABEL, LAST - 1);

        assertRefusedAsControlNode("");
    }

    @Test
    void theLastReleaseJoinsMixedControlNodes() {
        node("k02", NodeKeys.CONTROL_LABEL, LAST);

        assertThat(joinWithoutVersion(JoinRequest.CONTROL, "").control()).isEqualTo(SECRETS);
    }

    @Test
    void aWorkerOfTheLastReleaseJoins() {
        assertThat(joinWithoutVersion(JoinRequest.WORKER, "").podSubnet()).isEqualTo("10.17.1.0/24");
    }

    @Test
    void aControlNodeOfTheLastReleaseRejoins() {
        String own = certificate(NodeIdentity.Role.CONTROL, authority);

        assertThat(joinWithoutVersion(JoinRequest.CONTROL, own).control()).isEqualTo(SECRETS);
    }

    @Test
    void aWorkerOrANodeOfAnotherClusterCountsAsNew() {
        assertRefusedAsControlNode(certificate(NodeIdentity.Role.WORKER, authority));
        assertRefusedAsControlNode(
                certificate(NodeIdentity.Role.CONTROL, CertificateAuthority.create("ca", Instant.now())));
    }
}
