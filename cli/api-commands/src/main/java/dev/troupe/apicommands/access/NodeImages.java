package dev.troupe.apicommands.access;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.ApiPaths;
import dev.troupe.api.Authority;
import dev.troupe.api.Json;
import dev.troupe.api.view.NodeView;
import dev.troupe.pki.ClientCertificates;
import dev.troupe.pki.client.Credentials;
import dev.troupe.pki.client.RestClient;
import dev.troupe.pki.client.RestRequest;
import dev.troupe.pki.client.RestResponse;
import dev.troupe.protocol.node.ImageInventory;
import dev.troupe.protocol.node.NodeAddress;
import dev.troupe.protocol.node.NodePaths;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Sends image archives to the nodes of a cluster, not through the API: each node accepts them on its own port. */
public final class NodeImages implements AutoCloseable {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    /** A node that is paused accepts connections, and never answers. */
    private static final Duration ANSWER_TIMEOUT = Duration.ofMinutes(1);

    private static final int OK = 200;

    private final RestClient client;
    private final Map<String, URI> addresses = new LinkedHashMap<>();

    private NodeImages(RestClient client) {
        this.client = client;
    }

    /** Gets the nodes from the API. */
    public static NodeImages of(Credentials credentials) throws IOException {
        credentials.refuseImpersonation();
        NodeImages nodes = new NodeImages(
                credentials.client().connectTimeout(CONNECT_TIMEOUT).build());
        JsonNode list = send(nodes.client.get(ApiPaths.NODES));
        for (JsonNode node : list.path("items")) {
            NodeAddress address = NodeAddress.of(NodeView.of(node));
            nodes.addresses.put(node.at("/metadata/name").asText(), Authority.https(address.host(), address.port()));
        }
        return nodes;
    }

    /** The nodes' names. */
    public Set<String> names() {
        return Collections.unmodifiableSet(addresses.keySet());
    }

    /**
     * Sends an archive to a node and waits until the node can use its images.
     *
     * @return their full names
     * @throws IOException if the node refuses it or cannot be reached, with the reason
     */
    public List<String> load(String node, Path archive) throws IOException {
        URI address = checkedAddress(node);
        List<String> names = new ArrayList<>();
        send(client.at(address).post(NodePaths.IMAGES).body(archive))
                .path("images")
                .forEach(name -> names.add(name.asText()));
        return names;
    }

    /** Asks a node which images and layers it has. */
    public ImageInventory inventory(String node) throws IOException {
        return ImageInventory.of(
                send(client.at(checkedAddress(node)).get(NodePaths.IMAGES).timeout(ANSWER_TIMEOUT)));
    }

    /** Ensures that the right node of the cluster answers there; the connection is kept for the next request. */
    private URI checkedAddress(String node) throws IOException {
        URI address = addresses.get(node);
        if (address == null) {
            throw new IOException("there is no node " + node);
        }
        RestResponse health =
                client.at(address).get("/healthz").timeout(ANSWER_TIMEOUT).send();
        if (!ClientCertificates.isOfNode(health.session(), node)) {
            throw new IOException("the server at " + address.getAuthority() + " is not the node " + node);
        }
        return address;
    }

    private static JsonNode send(RestRequest request) throws IOException {
        RestResponse response = request.send();
        try {
            JsonNode answer = Json.read(response.bytes());
            if (response.status() != OK) {
                throw new IOException(answer.path("message").asText("HTTP status " + response.status()));
            }
            return answer;
        } catch (UncheckedIOException e) {
            throw new IOException(request.uri() + " did not return JSON", e);
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
