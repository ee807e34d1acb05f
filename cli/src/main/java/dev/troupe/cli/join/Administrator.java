package dev.troupe.cli.join;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Json;
import dev.troupe.cli.client.ApiAnswer;
import dev.troupe.cli.client.ApiHttpClient;
import dev.troupe.cli.client.Credentials;
import dev.troupe.pki.PublicKeyHash;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;

/** Reads and changes objects with a kubeconfig of {@code troupe init}. */
public final class Administrator {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Credentials credentials;

    private Administrator(Credentials credentials) {
        this.credentials = credentials;
    }

    /**
     * Reads a kubeconfig with one cluster and one user, which contains their certificates.
     *
     * @throws IOException if it cannot be read or has another format
     */
    public static Administrator of(Path kubeconfig) throws IOException {
        return new Administrator(Credentials.read(kubeconfig, "run this on a control node, or set --kubeconfig"));
    }

    /** Where the API is, as {@code https://host:port}. */
    public String url() {
        return credentials.server().toString();
    }

    /** The cluster's CA. */
    public X509Certificate authority() {
        return credentials.authority();
    }

    ServerAddress server() {
        URI uri = credentials.server();
        return new ServerAddress(uri.getHost(), uri.getPort() < 0 ? ServerAddress.DEFAULT_PORT : uri.getPort());
    }

    PublicKeyHash authorityHash() {
        return PublicKeyHash.of(authority());
    }

    public JsonNode get(String path) throws IOException {
        return send("GET", path, BodyPublishers.noBody());
    }

    public JsonNode post(String path, JsonNode body) throws IOException {
        return send("POST", path, BodyPublishers.ofByteArray(Json.write(body)));
    }

    public JsonNode put(String path, JsonNode body) throws IOException {
        return send("PUT", path, BodyPublishers.ofByteArray(Json.write(body)));
    }

    /** Merges these fields into an object. */
    public JsonNode merge(String path, JsonNode fields) throws IOException {
        return send("PATCH", path, "application/merge-patch+json", BodyPublishers.ofByteArray(Json.write(fields)));
    }

    JsonNode delete(String path) throws IOException {
        return send("DELETE", path, BodyPublishers.noBody());
    }

    private JsonNode send(String method, String path, BodyPublisher body) throws IOException {
        return send(method, path, "application/json", body);
    }

    /** @throws ApiException if the API refuses */
    private JsonNode send(String method, String path, String type, BodyPublisher body) throws IOException {
        try (ApiHttpClient http = new ApiHttpClient(credentials.tls(), TIMEOUT)) {
            ApiAnswer answer =
                    http.ask(HttpRequest.newBuilder(credentials.server().resolve(path))
                            .header("Content-Type", type)
                            .method(method, body));
            if (!answer.ok()) {
                throw ApiException.fromStatus(answer.body());
            }
            return answer.body();
        }
    }
}
