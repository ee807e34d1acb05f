package dev.troupe.serviceaccount;

import com.fasterxml.jackson.databind.JsonNode;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jwt.SignedJWT;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.Timestamps;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.UserInfo;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Verifies tokens of service accounts: signature, times and audience, and that the account and the object to which the
 * token is bound still exist. A token becomes invalid as soon as this node receives the deletion of one of them.
 * Thread-safe.
 */
public final class TokenVerifier {
    private static final String ACCOUNT_GROUP = "system:serviceaccounts";
    private static final String EXTRA = "authentication.kubernetes.io/";

    /** How long a token stays valid after the deletion timestamp of its account or bound object. */
    private static final Duration AFTER_DELETION = Duration.ofSeconds(60);

    /** Clocks of control nodes differ, and a token is often used at once on another node than the one that issued it. */
    private static final long CLOCK_SKEW_SECONDS = 60;

    /** Longer texts are not parsed. */
    private static final int LONGEST_TOKEN = 16 * 1024;

    private static final int REMEMBERED = 2000;

    private final String issuer;
    private final SigningKeys keys;
    private final ChangeFeed feed;
    private final InstantSource clock;

    /**
     * Claims of tokens with a valid signature, by token and key, because verifying the signature is the slowest step.
     */
    private final Map<String, JsonNode> verified = Collections.synchronizedMap(new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, JsonNode> eldest) {
            return size() > REMEMBERED;
        }
    });

    /** @param audiences the requested audiences for which the token is valid */
    public record Verified(UserInfo caller, List<String> audiences) {}

    public TokenVerifier(String issuer, SigningKeys keys, ChangeFeed feed, InstantSource clock) {
        this.issuer = issuer;
        this.keys = keys;
        this.feed = feed;
        this.clock = clock;
    }

    /**
     * Verifies a token, and returns empty if the token is not valid.
     *
     * @param audiences the token must be for one of these; empty for the API server
     */
    public Optional<Verified> verify(String token, List<String> audiences) {
        if (token.length() > LONGEST_TOKEN || token.indexOf('.') < 0) {
            return Optional.empty();
        }
        List<String> wanted = audiences.isEmpty() ? List.of(issuer) : audiences;
        return claims(token).flatMap(claims -> verify(token, claims, wanted));
    }

    private Optional<Verified> verify(String token, JsonNode claims, List<String> wanted) {
        if (Json.text(claims, "iss").equals(SecretTokens.ISSUER)) {
            boolean forServer = wanted.contains(issuer);
            return forServer
                    ? SecretTokens.account(token, claims, feed)
                            .map(account -> new Verified(user(account, new TreeMap<>()), List.of(issuer)))
                    : Optional.empty();
        }
        long now = clock.instant().getEpochSecond();
        boolean valid = Json.text(claims, "iss").equals(issuer)
                && claims.path("exp").asLong() > now
                && claims.path("nbf").asLong() <= now + CLOCK_SKEW_SECONDS;
        List<String> audiences =
                audiences(claims).stream().filter(wanted::contains).toList();
        JsonNode kubernetes = claims.path("kubernetes.io");
        String namespace = Json.text(kubernetes, "namespace");
        if (!valid || audiences.isEmpty()) {
            return Optional.empty();
        }
        Optional<StoredObject> account = existing(
                new ResourceKey(Resources.SERVICE_ACCOUNTS, namespace, name(kubernetes, "serviceaccount")), kubernetes);
        if (account.isEmpty() || !boundObjectExists(kubernetes, namespace)) {
            return Optional.empty();
        }
        Map<String, List<String>> extra = new TreeMap<>();
        extra.put(EXTRA + "credential-id", List.of("JTI=" + Json.text(claims, "jti")));
        for (String kind : List.of("pod", "node")) {
            JsonNode reference = kubernetes.path(kind);
            if (reference.isObject()) {
                extra.put(EXTRA + kind + "-name", List.of(Json.text(reference, "name")));
                extra.put(EXTRA + kind + "-uid", List.of(Json.text(reference, "uid")));
            }
        }
        return Optional.of(new Verified(user(account.get(), extra), audiences));
    }

    private static List<String> audiences(JsonNode claims) {
        JsonNode audience = claims.path("aud");
        return audience.isArray() ? Json.texts(audience) : List.of(audience.asText());
    }

    private static String name(JsonNode kubernetes, String kind) {
        return Json.text(kubernetes.path(kind), "name");
    }

    private Optional<StoredObject> existing(ResourceKey key, JsonNode kubernetes) {
        String kind = switch (key.resource()) {
            case Resources.SERVICE_ACCOUNTS -> "serviceaccount";
            case Resources.PODS -> "pod";
            case Resources.SECRETS -> "secret";
            default -> "node";
        };
        String uid = Json.text(kubernetes.path(kind), "uid");
        return feed.find(key)
                .filter(object -> object.header().uid().equals(uid))
                .filter(this::isNotOver);
    }

    private boolean isNotOver(StoredObject object) {
        if (!object.header().terminating()) {
            return true;
        }
        Instant end = Timestamps.parse(Json.text(object.tree().path("metadata"), "deletionTimestamp"));
        return end != null && clock.instant().isBefore(end.plus(AFTER_DELETION));
    }

    private boolean boundObjectExists(JsonNode kubernetes, String namespace) {
        if (kubernetes.has("pod")) {
            return existing(new ResourceKey(Resources.PODS, namespace, name(kubernetes, "pod")), kubernetes)
                    .isPresent();
        }
        if (kubernetes.has("secret")) {
            return existing(new ResourceKey(Resources.SECRETS, namespace, name(kubernetes, "secret")), kubernetes)
                    .isPresent();
        }
        return !kubernetes.has("node")
                || existing(ResourceKey.clusterScoped(Resources.NODES, name(kubernetes, "node")), kubernetes)
                        .isPresent();
    }

    private static UserInfo user(StoredObject account, Map<String, List<String>> extra) {
        String namespace = account.key().namespace();
        return new UserInfo(
                "system:serviceaccount:" + namespace + ':' + account.key().name(),
                List.of(ACCOUNT_GROUP, ACCOUNT_GROUP + ':' + namespace, "system:authenticated"),
                account.header().uid(),
                extra);
    }

    /** The claims of a token with a valid signature. */
    private Optional<JsonNode> claims(String token) {
        try {
            SignedJWT parsed = SignedJWT.parse(token);
            if (!parsed.getHeader().getAlgorithm().equals(JWSAlgorithm.RS256)) {
                return Optional.empty();
            }
            Optional<RSAKey> key = keys.find(parsed.getHeader().getKeyID());
            if (key.isEmpty()) {
                return Optional.empty();
            }
            String id = digest(token) + key.get().getKeyID();
            JsonNode known = verified.get(id);
            if (known == null && SigningKeys.isSigned(parsed, key.get())) {
                known = Json.read(parsed.getPayload().toString());
                verified.put(id, known);
            }
            return Optional.ofNullable(known);
        } catch (ParseException | JOSEException | RuntimeException malformed) {
            return Optional.empty();
        }
    }

    private static String digest(String token) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(token.getBytes(StandardCharsets.UTF_8));
            return Base64.getEncoder().encodeToString(hash);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
