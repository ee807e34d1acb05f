package dev.troupe.benchmarks.fleet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.IpNetwork;
import dev.troupe.api.Json;
import dev.troupe.benchmarks.client.ApiClient;
import dev.troupe.pki.Identity;
import dev.troupe.pki.Pem;
import dev.troupe.pki.SigningRequest;
import dev.troupe.protocol.join.JoinRequest;
import dev.troupe.protocol.join.NodeCredentials;
import java.io.IOException;
import java.util.List;

/** What a worker has after it has joined. */
record JoinedWorker(String name, String address, String podSubnet, Identity identity) {
    /** Reserved for benchmarks (RFC 2544). An isolated cluster has no route to it. */
    private static final IpNetwork ADDRESSES = IpNetwork.parse("198.18.0.0/15");

    static String name(int number) {
        return "worker-" + number;
    }

    static String address(int number) {
        return ADDRESSES.address(number + 1L).toString();
    }

    /** Makes a key, and sends the request of {@code troupe join}. */
    static JoinedWorker join(ApiClient client, String name, String address) throws IOException, InterruptedException {
        SigningRequest signing = SigningRequest.create(name);
        JoinRequest request = new JoinRequest(name, List.of(JoinRequest.WORKER), List.of(address), signing.pem());
        NodeCredentials granted = NodeCredentials.read(
                Json.read(client.create(JoinRequest.PATH, request.toJson().toString())));
        Identity identity = new Identity(
                Pem.parseCertificate(granted.certificate()), signing.keys().getPrivate());
        return new JoinedWorker(name, address, granted.podSubnet(), identity);
    }

    static JoinedWorker read(JsonNode json) {
        return new JoinedWorker(
                Json.text(json, "name"),
                Json.text(json, "address"),
                Json.text(json, "podSubnet"),
                Identity.parse(Json.text(json, "certificate"), Json.text(json, "key")));
    }

    ObjectNode toJson() {
        return Json.object()
                .put("name", name)
                .put("address", address)
                .put("podSubnet", podSubnet)
                .put("certificate", identity.certificatePem())
                .put("key", identity.keyPem());
    }
}
