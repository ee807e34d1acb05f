package dev.troupe.server;

import dev.troupe.api.Failures;
import dev.troupe.pki.Pki;
import dev.troupe.pki.client.RestClient;
import dev.troupe.protocol.feed.Era;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import org.slf4j.LoggerFactory;

/** Keeps a former control node from starting while a cluster that was restored from its journal has the endpoint. */
final class SuccessorCheck {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(5);

    private SuccessorCheck() {}

    /**
     * The revision of the cluster at the endpoint; 0 if none with this CA answers. Blocks.
     *
     * @param endpoint {@code host:port}; empty for none
     */
    static long revisionAt(String endpoint, Pki pki, InstantSource clock) {
        if (endpoint.isEmpty()) {
            return 0;
        }
        try (RestClient api = RestClient.builder(
                        URI.create("https://" + endpoint),
                        pki.admin().tls(pki.authority().self().certificate(), clock))
                .connectTimeout(CONNECT_TIMEOUT)
                .responseTimeout(ANSWER_TIMEOUT)
                .build()) {
            return api.get("/api/v1/namespaces?limit=1&resourceVersion=0")
                    .send()
                    .body()
                    .at("/metadata/resourceVersion")
                    .asLong();
        } catch (IOException | UncheckedIOException | IllegalArgumentException e) {
            LoggerFactory.getLogger(SuccessorCheck.class)
                    .debug("no other node serves {}: {}", endpoint, Failures.text(e));
            return 0;
        }
    }

    /** @param own the newest revision of this node's journal; 0 on a new node */
    static void requireNone(long own, long atEndpoint) {
        if (own > 0 && own < Era.start(atEndpoint)) {
            throw new IllegalStateException(
                    "a cluster that was restored from this one serves the endpoint, so this is a"
                            + " former control node. Run systemctl disable --now troupe and troupe reset, and join it anew");
        }
    }
}
