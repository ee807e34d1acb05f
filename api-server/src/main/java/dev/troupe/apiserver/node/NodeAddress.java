package dev.troupe.apiserver.node;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.httpserver.DialFailure;
import java.util.ArrayList;
import java.util.List;

/** The address of a node's endpoint, from its Node object. */
public record NodeAddress(String host, int port) {
    /** A kubelet's port, for nodes that specify none. */
    static final int DEFAULT_PORT = 10_250;

    /** @throws dev.troupe.api.ApiException 500 if the node has no internal address */
    public static NodeAddress of(JsonNode node) {
        JsonNode status = node.path("status");
        int port = status.at("/daemonEndpoints/kubeletEndpoint/Port").asInt(0);
        List<String> others = new ArrayList<>();
        for (JsonNode address : status.path("addresses")) {
            if (Json.text(address, "type").equals("InternalIP")) {
                return new NodeAddress(Json.text(address, "address"), port == 0 ? DEFAULT_PORT : port);
            }
            others.add(Json.text(address, "address"));
        }
        throw DialFailure.refusal("no preferred addresses found; known addresses: " + others);
    }
}
