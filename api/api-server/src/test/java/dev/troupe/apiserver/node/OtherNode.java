package dev.troupe.apiserver.node;

import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.apiserver.FakeImages;
import dev.troupe.apiserver.FakeNodes;
import dev.troupe.apiserver.ServerFixture;
import dev.troupe.authentication.Tokens;
import dev.troupe.authorization.Authorizer;
import dev.troupe.kubeletapi.NodeTrust;
import dev.troupe.node.server.KubeletReviews;
import dev.troupe.node.server.KubeletServer;
import dev.troupe.node.upgrade.NodeUpgrades;
import dev.troupe.node.upgrade.SystemdInstaller;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.rbac.RbacIndex;
import dev.troupe.testkit.Builders;
import java.net.URI;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Another node in a fixture's cluster, with its own endpoint and the pod {@code default/far}. */
public final class OtherNode implements AutoCloseable {
    public static final String NAME = "there";
    public static final ResourceKey POD = new ResourceKey("pods", "default", "far");

    public final FakeNodes pods = new FakeNodes();
    final FakeImages images = new FakeImages();
    public final KubeletServer endpoint;

    /** Starts the endpoint, and adds the node and the pod to the fixture's cluster. */
    public static OtherNode of(ServerFixture server) throws Exception {
        return of(server, byRoles(server.cluster));
    }

    static OtherNode of(ServerFixture server, KubeletReviews reviews) throws Exception {
        return at(server, "127.0.0.1", reviews);
    }

    static OtherNode at(ServerFixture server, String address) throws Exception {
        return at(server, address, byRoles(server.cluster));
    }

    private static OtherNode at(ServerFixture server, String address, KubeletReviews reviews) throws Exception {
        OtherNode node = new OtherNode(address, server.link(server.pki, NAME, address), server.cluster, reviews);
        register(server, address, node.endpoint.port());
        return node;
    }

    public OtherNode(NodeTrust link, ChangeFeed feed) {
        this("127.0.0.1", link, feed, byRoles(feed));
    }

    /** Knows no tokens. */
    private static KubeletReviews byRoles(ChangeFeed feed) {
        return KubeletReviews.local(NAME, Tokens.of(Map.of()), new Authorizer(Set.of(), feed, new RbacIndex(feed)));
    }

    private OtherNode(String address, NodeTrust link, ChangeFeed feed, KubeletReviews reviews) {
        NodeUpgrades upgrades = new NodeUpgrades(images.inbox(), images.inbox(), new SystemdInstaller());
        endpoint = KubeletServer.start(
                        address, link, pods, images, Optional.empty(), upgrades, reviews, feed, InstantSource.system())
                .toCompletableFuture()
                .join();
    }

    /** Creates a Node object with its endpoint at this port, whatever listens there. */
    static void register(ServerFixture server, int port) {
        register(server, "127.0.0.1", port);
    }

    private static void register(ServerFixture server, String address, int port) {
        server.cluster.create(Builders.node(NAME).with(node -> {
            var status = Json.child(node, "status");
            status.withArray("addresses").addObject().put("type", "Hostname").put("address", NAME);
            status.withArray("addresses").addObject().put("type", "InternalIP").put("address", address);
            Json.child(Json.child(status, "daemonEndpoints"), "kubeletEndpoint").put("Port", port);
        }));
        server.cluster.create(Builders.pod(POD.namespace(), POD.name()).onNode(NAME));
    }

    public URI uri(String path) {
        return URI.create("https://127.0.0.1:" + endpoint.port() + path);
    }

    @Override
    public void close() {
        endpoint.stop().toCompletableFuture().join();
    }
}
