package dev.troupe.authentication.oidc;

import com.fasterxml.jackson.databind.JsonNode;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.jwk.JWK;
import dev.troupe.api.Json;
import dev.troupe.protocol.object.UserInfo;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Accepts the tokens of one issuer. Thread-safe. */
final class IssuerTokens {
    /** Clocks differ, and issuers set {@code nbf} to the time of the issue. */
    private static final Duration CLOCK_DIFFERENCE = Duration.ofMinutes(1);

    private static final int REMEMBERED = 2000;

    private final Issuer issuer;
    private final UserMapping mapping;
    private final IssuerKeys keys;

    /** Users by the digest of their token, because verifying the signature is slow. */
    private final Map<String, Known> known = Collections.synchronizedMap(new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Known> eldest) {
            return size() > REMEMBERED;
        }
    });

    /**
     * @param keys the issuer's keys at that time; after a change the token is verified again
     * @param end when it expires
     */
    private record Known(UserInfo user, List<JWK> keys, Instant end) {}

    IssuerTokens(AuthenticationConfiguration.Jwt jwt, IssuerKeys keys) {
        this.issuer = jwt.issuer();
        this.mapping = jwt.mapping();
        this.keys = keys;
    }

    IssuerKeys keys() {
        return keys;
    }

    /**
     * The user of a token.
     *
     * @param digest identifies the token
     * @param claims its claims, which have not been verified
     * @throws InvalidTokenException if it is not valid
     */
    UserInfo user(JWSObject token, String digest, JsonNode claims, Instant now) {
        List<JWK> current = keys.all();
        Known before = known.get(digest);
        if (before != null && before.keys() == current && now.isBefore(before.end())) {
            return before.user();
        }
        Instant end = check(claims, now);
        checkSignature(token, current);
        UserInfo user = mapping.user(claims);
        known.put(digest, new Known(user, current, end));
        return user;
    }

    /** Completes when the key of this token may be known; null if that is not to be expected. */
    @Nullable
    CompletionStage<Void> awaited(JWSObject token) {
        boolean unknown = Signatures.isAllowed(token.getHeader())
                && Signatures.candidates(token.getHeader(), keys.all()).isEmpty();
        return unknown ? keys.running() : null;
    }

    /** Checks times and audience; returns when the token expires. */
    private Instant check(JsonNode claims, Instant now) {
        Instant end = time(claims, "exp");
        if (!now.isBefore(end)) {
            throw new InvalidTokenException("it expired at " + end);
        }
        if (claims.has("nbf") && time(claims, "nbf").isAfter(now.plus(CLOCK_DIFFERENCE))) {
            throw new InvalidTokenException("it is not valid before " + time(claims, "nbf"));
        }
        JsonNode audience = claims.path("aud");
        List<String> audiences = audience.isArray() ? Json.texts(audience) : List.of(audience.asText());
        if (Collections.disjoint(audiences, issuer.audiences())) {
            throw new InvalidTokenException("it is for another audience");
        }
        return end;
    }

    private static Instant time(JsonNode claims, String name) {
        JsonNode seconds = claims.path(name);
        if (!seconds.isNumber() || Math.abs(seconds.doubleValue()) > Instant.MAX.getEpochSecond()) {
            throw new InvalidTokenException("the claim " + name + " is not a time");
        }
        return Instant.ofEpochSecond(seconds.longValue());
    }

    private void checkSignature(JWSObject token, List<JWK> current) {
        if (!Signatures.isAllowed(token.getHeader())) {
            throw new InvalidTokenException("its algorithm is not allowed");
        }
        List<JWK> candidates = Signatures.candidates(token.getHeader(), current);
        if (candidates.isEmpty()) {
            keys.missing();
            throw new InvalidTokenException(
                    current.isEmpty() ? "the issuer's keys are not known yet" : "the issuer has no such key");
        }
        if (candidates.stream().noneMatch(key -> Signatures.isSignedBy(key, token))) {
            throw new InvalidTokenException("the signature is wrong");
        }
    }
}
