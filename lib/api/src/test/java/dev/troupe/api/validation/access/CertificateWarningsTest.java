package dev.troupe.api.validation.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.Kinds;
import dev.troupe.api.validation.ObjectWarnings;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;

class CertificateWarningsTest {
    private static final String CERTIFICATE = """
            -----BEGIN CERTIFICATE-----
            MIIBbzCCARWgAwIBAgIUYfUmizmLXscwKfm5+YW4+oekR3cwCgYIKoZIzj0EAwIw
            DDEKMAgGA1UEAwwBYTAgFw0yNjEyMTgxNzMxMzZaGA8yMTI2MTEyNDE3MzEzNlow
            DDEKMAgGA1UEAwwBYTBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABK2YTcG7vum9
            XZlqFCUxKfdBB5CJxpeydSDBaSnTwmpiwITnSMW0sr03+LaHGw1RFH0kAhB/5oaF
            S96bV2UuggCjUzBRMB0GA1UdDgQWBBR/E5iWwzNw3xEPuGf2XZClLCmakjAfBgNV
            HSMEGDAWgBR/E5iWwzNw3xEPuGf2XZClLCmakjAPBgNVHRMBAf8EBTADAQH/MAoG
            CCqGSM49BAMCA0gAMEUCIQC6XG6eOQ0wmux8jpNbYQG9StFRmc2OHd159MtwmeTn
            6AIgCMy+6axxJLmOHQIqnUU5LnkIleLJWIY3dMVXxmZLWlw=
            -----END CERTIFICATE-----
            """;

    private static final String KEY = """
            -----BEGIN PRIVATE KEY-----
            MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgNrm9BdRMeO640utQ
            O8+PhPEABWWZNB2uDhPERPDvhUuhRANCAAStmE3Bu77pvV2ZahQlMSn3QQeQicaX
            snUgwWkp08JqYsCE50jFtLK9N/i2hxsNURR9JAIQf+aGhUvem1dlLoIA
            -----END PRIVATE KEY-----
            """;

    /** The same key in the older format, after its parameters, as openssl writes it. */
    private static final String OLDER_FORM = """
            -----BEGIN EC PARAMETERS-----
            BggqhkjOPQMBBw==
            -----END EC PARAMETERS-----
            -----BEGIN EC PRIVATE KEY-----
            MHcCAQEEIDa5vQXUTHjuuNLrUDvPj4TxAAVlmTQdrg4TxETw74VLoAoGCCqGSM49
            AwEHoUQDQgAErZhNwbu+6b1dmWoUJTEp90EHkInGl7J1IMFpKdPCamLAhOdIxbSy
            vTf4tocbDVEUfSQCEH/mhoVL3ptXZS6CAA==
            -----END EC PRIVATE KEY-----
            """;

    private static final String OTHER_KEY = """
            -----BEGIN EC PRIVATE KEY-----
            MHcCAQEEIEy4efSxDWhYat5SnWfduK1JJLSwnjN20+KDLZFoiZT6oAoGCCqGSM49
            AwEHoUQDQgAEotTQkK8R5eNtZEn60U17OWjO+73hTttpqfMERBIpeCjycwQ89C6X
            CfGRj+ba7Kz74wGwYCDzSSxD16ClsluImA==
            -----END EC PRIVATE KEY-----
            """;

    private static List<String> warnings(String certificate, String key) {
        ObjectNode secret = Json.object().put("type", "kubernetes.io/tls");
        secret.putObject("data").put("tls.crt", encoded(certificate)).put("tls.key", encoded(key));
        return ObjectWarnings.create(Kinds.builtIn().get("secrets"), secret);
    }

    private static String encoded(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    @Test
    void aPairIsFine() {
        assertThat(warnings(CERTIFICATE, KEY)).isEmpty();
        assertThat(warnings(CERTIFICATE, OLDER_FORM)).isEmpty();
    }

    @Test
    void whatIsNoPairIsSpokenOf() {
        assertThat(warnings(CERTIFICATE, OTHER_KEY)).containsExactly("tls: private key does not match public key");
        assertThat(warnings("", KEY)).containsExactly("tls: failed to find any PEM data in certificate input");
        assertThat(warnings(CERTIFICATE, "")).containsExactly("tls: failed to find any PEM data in key input");
        assertThat(warnings(CERTIFICATE, CERTIFICATE))
                .containsExactly("tls: found a certificate rather than a key in the PEM for the private key");
        assertThat(warnings(KEY, CERTIFICATE))
                .containsExactly("tls: failed to find certificate PEM data in certificate input, but did find a private"
                        + " key; PEM inputs may have been switched");
    }
}
