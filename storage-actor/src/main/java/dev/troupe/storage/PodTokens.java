package dev.troupe.storage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.Timestamps;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.object.ObjectClient;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.pod.PublishedTokenKeys;
import dev.troupe.protocol.volume.VolumeManager.VolumeFailure;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The service account tokens in the volumes of this node's pods. As in a kubelet, a token is renewed after 80% of its
 * lifetime, or after a day; also if the key that signed it is gone. Thread-safe.
 */
public final class PodTokens {
    private static final Duration OLDEST = Duration.ofDays(1);
    private static final double RENEW_AFTER = 0.8;

    private final ObjectClient objects;
    private final ChangeFeed feed;
    private final InstantSource clock;
    private final Map<Key, Token> tokens = new ConcurrentHashMap<>();

    private record Key(String podUid, String audience, long seconds) {}

    private record Token(String text, Instant renewal, Instant expiry) {}

    public PodTokens(ObjectClient objects, ChangeFeed feed, InstantSource clock) {
        this.objects = objects;
        this.feed = feed;
        this.clock = clock;
    }

    /** Returns a valid token. Blocks while a new one is requested. */
    String get(Pod pod, String audience, long seconds) {
        return valid(pod, audience, seconds).text();
    }

    /** As {@link #get}, in the form of a TokenRequest's status. */
    ObjectNode status(Pod pod, String audience, long seconds) {
        Token token = valid(pod, audience, seconds);
        return Json.object()
                .put("token", token.text())
                .put(
                        "expirationTimestamp",
                        token.expiry().truncatedTo(ChronoUnit.SECONDS).toString());
    }

    private Token valid(Pod pod, String audience, long seconds) {
        Key key = new Key(pod.getMetadata().getUid(), audience, seconds);
        Token known = tokens.get(key);
        Instant now = clock.instant();
        if (known != null && now.isBefore(known.renewal()) && PublishedTokenKeys.contain(feed, keyId(known.text()))) {
            return known;
        }
        Token next = request(pod, audience, seconds, now, known);
        tokens.put(key, next);
        return next;
    }

    /** The name of the key in the header of a token. */
    private static String keyId(String token) {
        try {
            int end = Math.max(0, token.indexOf('.'));
            return Json.text(Json.read(Base64.getUrlDecoder().decode(token.substring(0, end))), "kid");
        } catch (IllegalArgumentException | UncheckedIOException noToken) {
            return "";
        }
    }

    void forget(String podUid) {
        tokens.keySet().removeIf(key -> key.podUid().equals(podUid));
    }

    private Token request(Pod pod, String audience, long seconds, Instant now, @Nullable Token known) {
        ObjectNode request =
                Json.object().put("apiVersion", "authentication.k8s.io/v1").put("kind", "TokenRequest");
        ObjectNode spec = request.putObject("spec").put("expirationSeconds", seconds);
        if (!audience.isEmpty()) {
            spec.putArray("audiences").add(audience);
        }
        spec.putObject("boundObjectRef")
                .put("apiVersion", "v1")
                .put("kind", "Pod")
                .put("name", pod.getMetadata().getName())
                .put("uid", pod.getMetadata().getUid());
        ResourceKey account = new ResourceKey(
                Resources.SERVICE_ACCOUNTS,
                pod.getMetadata().getNamespace(),
                pod.getSpec().getServiceAccountName());
        try {
            JsonNode status = objects.write(
                            new WriteRequest.Update(account, "token", request, WriteOptions.internal("kubelet", now)))
                    .toCompletableFuture()
                    .join()
                    .object()
                    .tree()
                    .path("status");
            Instant expiry = Timestamps.parse(Json.text(status, "expirationTimestamp"));
            Duration life = Duration.between(now, expiry == null ? now : expiry);
            Duration usable = Duration.ofSeconds((long) (life.toSeconds() * RENEW_AFTER));
            return new Token(
                    Json.text(status, "token"),
                    now.plus(usable.compareTo(OLDEST) > 0 ? OLDEST : usable),
                    now.plus(life));
        } catch (CompletionException refused) {
            if (known != null && now.isBefore(known.expiry())) {
                return known; // still valid; renewed by a later call
            }
            throw new VolumeFailure("failed to fetch token: " + Failures.text(refused));
        }
    }
}
