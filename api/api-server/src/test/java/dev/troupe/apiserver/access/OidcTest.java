package dev.troupe.apiserver.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import com.nimbusds.jwt.SignedJWT;
import dev.troupe.api.Json;
import dev.troupe.api.Kinds;
import dev.troupe.apiserver.ServerFixture;
import dev.troupe.authentication.oidc.AuthenticationFile;
import dev.troupe.authentication.oidc.KeyTimeouts;
import dev.troupe.authentication.oidc.OidcIssuer;
import dev.troupe.testkit.ManualClock;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Users with tokens of an OpenID Connect issuer, through the API server. */
final class OidcTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final KeyTimeouts PATIENT = new KeyTimeouts(Duration.ofMinutes(5), Duration.ofMinutes(5));
    private static final String RULES = """
        claimMappings:
          username: {claim: sub, prefix: 'id:'}
          groups: {claim: roles, prefix: 'id:'}
        userValidationRules:
        - {expression: "user.username != 'id:mallory'", message: not mallory}
        """;

    private final ManualClock clock = new ManualClock(Instant.now());

    @TempDir
    private Path directory;

    private OidcIssuer issuer;
    private AuthenticationFile users;
    private ServerFixture server;
    private HttpClient http;

    @BeforeEach
    void start() throws Exception {
        issuer = new OidcIssuer();
        write(OidcIssuer.file(issuer.configuration(RULES)));
        users = new AuthenticationFile(file(), ServerFixture.ISSUER, clock, PATIENT);
        server = new ServerFixture(clock, settings -> settings, Kinds.builtIn(), users);
        http = server.client(null);
        awaitUser("alice");
    }

    @AfterEach
    void stop() {
        http.shutdownNow();
        server.close();
        users.close();
        issuer.close();
    }

    private Path file() {
        return directory.resolve("authentication.yaml");
    }

    private void write(String text) throws IOException {
        Files.writeString(file(), text);
    }

    private void awaitUser(String name) {
        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThat(whoAmI(token(name)).statusCode()).isEqualTo(201));
    }

    private RSAKey key() {
        return issuer.published.getFirst();
    }

    private String token(String user) throws Exception {
        return OidcIssuer.signed(key(), issuer.claims(user, clock.instant()).build());
    }

    private HttpResponse<String> whoAmI(String token) throws Exception {
        return http.send(
                server.request("/apis/authentication.k8s.io/v1/selfsubjectreviews")
                        .header("Authorization", "Bearer " + token)
                        .POST(BodyPublishers.ofString(
                                "{\"apiVersion\":\"authentication.k8s.io/v1\",\"kind\":\"SelfSubjectReview\"}"))
                        .build(),
                BodyHandlers.ofString());
    }

    @Test
    void aTokenGivesUserAndGroups() throws Exception {
        JWTClaimsSet claims = issuer.claims("alice", clock.instant())
                .claim("roles", List.of("dev", "system:masters"))
                .build();
        String token = OidcIssuer.signed(key(), claims);
        JsonNode user = Json.read(whoAmI(token).body()).at("/status/userInfo");
        assertThat(user.path("username").asText()).isEqualTo("id:alice");
        assertThat(Json.texts(user.path("groups")))
                .containsExactly("id:dev", "id:system:masters", "system:authenticated");
        HttpResponse<String> refused = http.send(
                server.request("/api/v1/namespaces/default/secrets")
                        .header("Authorization", "Bearer " + token)
                        .build(),
                BodyHandlers.ofString());
        assertThat(refused.statusCode()).isEqualTo(403);
        assertThat(refused.body()).contains("User \\\"id:alice\\\" cannot list resource \\\"secrets\\\"");
    }

    @Test
    void otherTokensAreRefused() throws Exception {
        Instant now = clock.instant();
        JWTClaimsSet valid = issuer.claims("alice", now).build();
        RSAKey stranger = new RSAKey.Builder(OidcIssuer.key("x")).keyID("first").build();
        SignedJWT symmetric = new SignedJWT(
                new JWSHeader.Builder(JWSAlgorithm.HS256).keyID("first").build(), valid);
        symmetric.sign(new MACSigner(key().toRSAPublicKey().getEncoded()));
        String good = OidcIssuer.signed(key(), valid);
        Map<String, String> tokens = new LinkedHashMap<>();
        tokens.put(
                "expired",
                OidcIssuer.signed(
                        key(), issuer.claims("alice", now.minusSeconds(3601)).build()));
        tokens.put(
                "without expiry",
                OidcIssuer.signed(
                        key(), issuer.claims("alice", now).expirationTime(null).build()));
        tokens.put(
                "not yet valid",
                OidcIssuer.signed(
                        key(),
                        issuer.claims("alice", now)
                                .notBeforeTime(Date.from(now.plusSeconds(120)))
                                .build()));
        tokens.put(
                "other audience",
                OidcIssuer.signed(
                        key(), issuer.claims("alice", now).audience("shop").build()));
        tokens.put(
                "other issuer",
                OidcIssuer.signed(
                        key(),
                        issuer.claims("alice", now)
                                .issuer("https://id.example.org")
                                .build()));
        tokens.put("signed by another key", OidcIssuer.signed(stranger, valid));
        tokens.put(
                "refused by a rule",
                OidcIssuer.signed(key(), issuer.claims("mallory", now).build()));
        tokens.put("alg none", new PlainJWT(valid).serialize());
        tokens.put("HMAC with the public key", symmetric.serialize());
        tokens.put("without signature", good.substring(0, good.lastIndexOf('.') + 1));
        tokens.put("truncated", good.substring(0, good.length() - 20));
        tokens.put("half", good.substring(0, good.length() / 2));
        tokens.put("too long", good + "A".repeat(70_000));
        assertThat(whoAmI(good).statusCode()).isEqualTo(201);
        for (Map.Entry<String, String> token : tokens.entrySet()) {
            assertThat(whoAmI(token.getValue()).statusCode()).as(token.getKey()).isIn(401, 431);
        }
    }

    @Test
    void acceptsAnyTypeAnUnknownThumbprintAndAnIssuersClockThatIsAhead() throws Exception {
        SignedJWT token = new SignedJWT(
                new JWSHeader.Builder(JWSAlgorithm.PS384)
                        .type(new JOSEObjectType("at+jwt"))
                        .x509CertSHA256Thumbprint(Base64URL.encode("certificate"))
                        .build(),
                issuer.claims("alice", clock.instant())
                        .notBeforeTime(Date.from(clock.instant().plusSeconds(30)))
                        .build());
        token.sign(new RSASSASigner(key()));

        assertThat(whoAmI(token.serialize()).statusCode()).isEqualTo(201);
    }

    @Test
    void anAcceptedTokenExpires() throws Exception {
        String token = token("alice");
        assertThat(whoAmI(token).statusCode()).isEqualTo(201);
        clock.advance(Duration.ofHours(1));
        assertThat(whoAmI(token).statusCode()).isEqualTo(401);
    }

    @Test
    void theFirstTokenWithANewKeyIsAccepted() throws Exception {
        String old = token("alice");
        clock.advance(Duration.ofSeconds(1));
        issuer.published = List.of(OidcIssuer.key("second"));
        int before = issuer.fetches.get();
        assertThat(whoAmI(token("alice")).statusCode()).isEqualTo(201);
        assertThat(issuer.fetches.get()).isEqualTo(before + 1);
        assertThat(whoAmI(old).statusCode()).as("signed by the removed key").isEqualTo(401);
    }

    @Test
    void keysAreFetchedAtALimitedRate() throws Exception {
        RSAKey unknown = OidcIssuer.key("unknown");
        clock.advance(Duration.ofSeconds(1));
        int before = issuer.fetches.get();
        for (int i = 0; i < 10; i++) {
            String token = OidcIssuer.signed(
                    unknown, issuer.claims("alice", clock.instant()).build());
            assertThat(whoAmI(token).statusCode()).isEqualTo(401);
        }
        assertThat(issuer.fetches.get()).isEqualTo(before + 1);
    }

    @Test
    void anIssuerThatHangsDelaysNobody() throws Exception {
        try (OidcIssuer hanging = new OidcIssuer()) {
            hanging.hangs = true;
            write(OidcIssuer.file(hanging.configuration(RULES), issuer.configuration(RULES.replace("id:", "new:"))));
            try (AuthenticationFile both = new AuthenticationFile(file(), ServerFixture.ISSUER, clock, PATIENT)) {
                String lost = OidcIssuer.signed(
                        hanging.published.getFirst(),
                        hanging.claims("alice", clock.instant()).build());
                await().atMost(TIMEOUT).until(() -> both.caller(token("alice")).isPresent());
                assertThat(both.caller(lost)).isEmpty();
            }
        }
    }

    @Test
    void aChangedFileIsReadAgain() throws Exception {
        write(OidcIssuer.file(issuer.configuration(RULES.replace("id:", "new:"))));
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(whoAmI(token("alice")).body()).contains("\"new:alice\""));
        write("kind: [");
        int before = issuer.fetches.get();
        clock.advance(Duration.ofMinutes(6));
        await("the next poll of the file").atMost(TIMEOUT).until(() -> issuer.fetches.get() > before);
        assertThat(whoAmI(token("alice")).body()).contains("\"new:alice\"");
        write("{\"apiVersion\":\"apiserver.config.k8s.io/v1\",\"kind\":\"AuthenticationConfiguration\","
                + "\"anonymous\":{\"enabled\":true,\"conditions\":[{\"path\":\"/livez\"}]}}");
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(anonymous("/version")).isEqualTo(401));
        assertThat(anonymous("/livez")).isEqualTo(200);
        assertThat(whoAmI(token("alice")).statusCode()).isEqualTo(401);
        assertThat(whoAmI(ServerFixture.BOB_TOKEN).statusCode()).isEqualTo(201);
    }

    private int anonymous(String path) throws Exception {
        return http.send(server.request(path).build(), BodyHandlers.discarding())
                .statusCode();
    }

    @Test
    void aBadFileRefusesTheStart() throws Exception {
        write(OidcIssuer.file(issuer.configuration("claimMappings: {username: {claim: sub}}")));
        assertThatThrownBy(() -> new AuthenticationFile(file(), ServerFixture.ISSUER, clock))
                .hasMessageContaining("troupe.api.authentication-config: " + file()
                        + ": jwt[0].claimMappings.username.prefix: Required value");
        assertThatThrownBy(() -> new AuthenticationFile(directory.resolve("missing"), ServerFixture.ISSUER, clock))
                .hasMessageContaining("missing");
    }
}
