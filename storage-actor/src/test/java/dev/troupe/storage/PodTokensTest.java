package dev.troupe.storage;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Timestamps;
import dev.troupe.protocol.object.ObjectClient;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.object.WriteResponse;
import dev.troupe.protocol.pod.PublishedTokenKeys;
import dev.troupe.testkit.Builders;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.ManualClock;
import io.fabric8.kubernetes.api.model.Pod;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When a node renews the tokens in its pods' volumes. */
class PodTokensTest {
    private static final long HOUR = 3607;

    private final ManualClock clock = new ManualClock();
    private final InMemoryCluster cluster = new InMemoryCluster(clock);
    private final Issuer issuer = new Issuer();
    private final PodTokens tokens = new PodTokens(issuer, cluster, clock);
    private final Pod pod = cluster.create(Builders.pod("shop", "web")).as(Pod.class);

    @BeforeEach
    void chooseAccount() {
        pod.getSpec().setServiceAccountName("app");
    }

    /** Numbers its tokens, and signs them with the current key. */
    private final class Issuer implements ObjectClient {
        private String key = "first";
        private int issued;

        @Override
        public CompletionStage<StoredObject> get(ResourceKey object) {
            return cluster.get(object);
        }

        @Override
        public CompletionStage<WriteResponse> write(WriteRequest request) {
            ObjectNode answer = Json.object();
            answer.putObject("metadata").put("name", request.key().name());
            String header = Base64.getUrlEncoder()
                    .encodeToString(("{\"kid\":\"" + key + "\"}").getBytes(StandardCharsets.US_ASCII));
            answer.putObject("status")
                    .put("token", header + ".token-" + ++issued)
                    .put(
                            "expirationTimestamp",
                            Timestamps.format(clock.instant().plusSeconds(HOUR)));
            return CompletableFuture.completedFuture(new WriteResponse(
                    StoredObject.of(request.key(), answer), WriteResponse.Outcome.CREATED, List.of()));
        }
    }

    private String token() {
        String text = tokens.get(pod, "", HOUR);
        return text.substring(text.indexOf('.') + 1);
    }

    @Test
    void driversLearnWhenATokenExpires() {
        String expiry = Timestamps.format(clock.instant().plusSeconds(HOUR));
        String token = tokens.get(pod, "vault", HOUR);
        clock.advance(Duration.ofMinutes(1));
        assertThat(tokens.status(pod, "vault", HOUR))
                .isEqualTo(Json.object().put("token", token).put("expirationTimestamp", expiry));
    }

    @Test
    void renewsATokenAfterFourFifthsOfItsLife() {
        assertThat(token()).isEqualTo("token-1");
        clock.advance(Duration.ofMinutes(47));
        assertThat(token()).isEqualTo("token-1");
        clock.advance(Duration.ofMinutes(2));
        assertThat(token()).isEqualTo("token-2");
        tokens.forget(pod.getMetadata().getUid());
        assertThat(token()).isEqualTo("token-3");
    }

    @Test
    void renewsATokenWhoseKeyIsGone() {
        cluster.create(PublishedTokenKeys.configMap(List.of("first")));
        assertThat(token()).isEqualTo("token-1");
        assertThat(token()).isEqualTo("token-1");
        issuer.key = "second";
        cluster.edit(
                PublishedTokenKeys.KEY,
                map -> map.set(
                        "data", PublishedTokenKeys.configMap(List.of("second")).get("data")));
        assertThat(token()).isEqualTo("token-2");
        assertThat(token()).isEqualTo("token-2");
    }
}
