package dev.troupe.cli.hardening;

import dev.troupe.cli.client.ApiAnswer;
import dev.troupe.cli.client.ApiHttpClient;
import dev.troupe.cli.client.Credentials;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Duration;

/** Sends requests to the API with the administrator's certificate, and changes nothing. */
public final class AdminClient implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final URI server;
    private final ApiHttpClient client;

    /** @param server the API of the checked node */
    public AdminClient(Credentials credentials, URI server) {
        this.server = server;
        this.client = new ApiHttpClient(credentials.tls(), TIMEOUT);
    }

    URI server() {
        return server;
    }

    ApiAnswer get(String path) throws IOException {
        return client.ask(HttpRequest.newBuilder(server.resolve(path)));
    }

    /** Whether the API would accept this object. It is not stored. */
    ApiAnswer wouldCreate(String path, String object) throws IOException {
        return client.ask(HttpRequest.newBuilder(server.resolve(path + "?dryRun=All"))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(object)));
    }

    @Override
    public void close() {
        client.close();
    }
}
