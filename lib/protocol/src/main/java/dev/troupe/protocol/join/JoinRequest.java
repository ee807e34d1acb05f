package dev.troupe.protocol.join;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Json;
import dev.troupe.protocol.node.ClusterVersion;
import java.util.ArrayList;
import java.util.List;

/**
 * The request of a machine to join.
 *
 * @param name the name of its future Node object
 * @param roles {@code control}, {@code worker} or both
 * @param addresses the IP addresses for connections from other nodes, the primary first
 * @param certificateRequest PKCS#10 in PEM; the private key stays on the machine
 * @param certificate the certificate in PEM that the node has so far; empty for a new machine
 * @param signature of {@code certificateRequest}, by the key of {@code certificate}; empty if the request is for that key
 * @param version that of the machine's Troupe
 */
public record JoinRequest(
        String name,
        List<String> roles,
        List<String> addresses,
        String certificateRequest,
        String certificate,
        String signature,
        ClusterVersion version) {
    /** The path of the HTTP request. */
    public static final String PATH = "/troupe/join";

    /** The role of nodes that host shards and serve the API, in requests and configuration. */
    public static final String CONTROL = "control";

    /** The role of nodes that run pods. */
    public static final String WORKER = "worker";

    public JoinRequest {
        roles = List.copyOf(roles);
        addresses = List.copyOf(addresses);
    }

    /** A request of this release. */
    public JoinRequest(
            String name, List<String> roles, List<String> addresses, String certificateRequest, String certificate) {
        this(name, roles, addresses, certificateRequest, certificate, "", ClusterVersion.CURRENT);
    }

    /** The request of a new machine. */
    public JoinRequest(String name, List<String> roles, List<String> addresses, String certificateRequest) {
        this(name, roles, addresses, certificateRequest, "");
    }

    public JoinRequest withSignature(String made) {
        return new JoinRequest(name, roles, addresses, certificateRequest, certificate, made, version);
    }

    public boolean control() {
        return roles.contains(CONTROL);
    }

    /**
     * Parses a client's request.
     *
     * @throws ApiException 400 if a field is missing or has another type
     */
    public static JoinRequest read(JsonNode body) {
        return new JoinRequest(
                text(body, "name"),
                texts(body, "roles"),
                texts(body, "addresses"),
                text(body, "certificateRequest"),
                Json.text(body, "certificate"),
                Json.text(body, "signature"),
                new ClusterVersion(body.path("clusterVersion").asInt(ClusterVersion.UNDECLARED.number())));
    }

    /** The body of the request. */
    public JsonNode toJson() {
        ObjectNode body = (ObjectNode) Json.toTree(this);
        body.remove("version");
        body.put("clusterVersion", version.number());
        if (signature.isEmpty()) {
            body.remove("signature");
        }
        return certificate.isEmpty() ? body.without("certificate") : body;
    }

    private static String text(JsonNode body, String field) {
        if (!body.path(field).isTextual()) {
            throw ApiException.badRequest("a request to join needs the text \"" + field + "\"");
        }
        return body.path(field).asText();
    }

    private static List<String> texts(JsonNode body, String field) {
        List<String> texts = new ArrayList<>();
        for (JsonNode item : body.path(field)) {
            if (!item.isTextual()) {
                throw ApiException.badRequest("\"" + field + "\" must be a list of texts");
            }
            texts.add(item.asText());
        }
        if (texts.isEmpty()) {
            throw ApiException.badRequest("a request to join needs the list \"" + field + "\"");
        }
        return texts;
    }
}
