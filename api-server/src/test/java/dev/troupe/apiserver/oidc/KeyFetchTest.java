package dev.troupe.apiserver.oidc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.jwk.JWK;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The answers of an issuer that are accepted. */
class KeyFetchTest {
    private OidcIssuer server;

    @BeforeEach
    void start() throws Exception {
        server = new OidcIssuer();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private void assertRefused(String cause) {
        assertThatThrownBy(() -> KeyFetch.keys(server.issuer()))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(cause);
    }

    @Test
    void findsThePublicKeys() throws Exception {
        List<JWK> keys = KeyFetch.keys(server.issuer());
        assertThat(keys).containsExactly(server.published.getFirst().toPublicJWK());
    }

    @Test
    void refusesTheDocumentOfAnotherIssuer() {
        server.name = "https://id.example.org";
        assertRefused("is the document of another issuer: \"https://id.example.org\"");
    }

    @Test
    void refusesAServerOfAnotherAuthority() {
        Issuer own = server.issuer();
        Issuer publicly = new Issuer(own.url(), own.discoveryUrl(), List.of(), own.audiences());
        assertThatThrownBy(() -> KeyFetch.keys(publicly))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("certification path");
    }

    @Test
    void refusesKeysThatAreNoPublicKeys() {
        server.keySet = "{\"keys\":[{\"kty\":\"oct\",\"k\":\"c2VjcmV0\"}]}";
        assertRefused("contains no public key for signatures");
        server.keySet = "<html>";
        assertRefused("cannot read the answer");
    }

    @Test
    @Tag("thorough")
    void refusesALargeAnswer() {
        server.keySet = " ".repeat(2 * 1024 * 1024);
        assertRefused("/keys: ");
    }
}
