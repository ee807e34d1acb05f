package dev.troupe.pki.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Asks one control node after the other, for {@code troupe status}. */
public final class FirstAnswer {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private FirstAnswer() {}

    /** Creates a client for several questions, which then share their connections. */
    public static RestClient client(Credentials credentials) {
        return credentials.client().timeout(TIMEOUT).build();
    }

    /** As {@link #get(RestClient, List, String)}, with a client for this question alone. */
    public static Optional<JsonNode> get(Credentials credentials, List<URI> servers, String path) {
        try (RestClient api = client(credentials)) {
            return get(api, servers, path);
        }
    }

    /** The body of the first successful response; empty if there is none. */
    public static Optional<JsonNode> get(RestClient api, List<URI> servers, String path) {
        for (URI server : servers) {
            try {
                RestResponse answer = api.at(server).get(path).send();
                if (answer.ok()) {
                    return Optional.of(answer.body());
                }
            } catch (IOException | UncheckedIOException e) {
                // The readiness of this server has the cause. Try the next one.
            }
        }
        return Optional.empty();
    }
}
