package dev.troupe.cli.fork;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OriginalCredentialsTest {
    @ParameterizedTest
    @CsvSource({
        "kube-system, bootstrap-token-abcdef, bootstrap.kubernetes.io/token, true",
        "kube-system, troupe-ingress-ca, kubernetes.io/tls, true",
        "kube-system, troupe-acme-account, Opaque, true",
        "shop, deployer, kubernetes.io/service-account-token, true",
        "kube-system, troupe-service-account-keys, Opaque, false",
        "shop, troupe-ingress-ca, kubernetes.io/tls, false"
    })
    void findsTheTokensAndKeysOfTheOriginal(String namespace, String name, String type, boolean isCredential) {
        ObjectNode secret = Json.object().put("type", type);
        secret.putObject("metadata").put("namespace", namespace).put("name", name);
        assertThat(OriginalCredentials.isCredential(secret)).isEqualTo(isCredential);
    }
}
