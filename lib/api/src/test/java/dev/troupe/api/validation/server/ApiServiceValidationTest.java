package dev.troupe.api.validation.server;

import static dev.troupe.api.validation.Manifests.create;
import static dev.troupe.api.validation.Manifests.defaulted;
import static dev.troupe.api.validation.Manifests.object;
import static dev.troupe.api.validation.Manifests.with;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.junit.jupiter.api.Test;

class ApiServiceValidationTest {
    private static ObjectNode remote() {
        return defaulted(object("""
            kind: APIService
            metadata: {name: v1.example.com}
            spec:
              group: example.com
              version: v1
              groupPriorityMinimum: 2000
              versionPriority: 10
              service: {namespace: default, name: api}
            """));
    }

    @Test
    void aServiceHasADefaultPort() {
        assertThat(remote().at("/spec/service/port").asInt()).isEqualTo(443);
        assertThat(create(remote())).isEmpty();
    }

    @Test
    void theNameTellsTheGroupVersion() {
        assertThat(create(with(remote(), "/spec/version", "v2")))
                .containsExactly("metadata.name: Invalid value: \"v1.example.com\": "
                        + "must be `spec.version+\".\"+spec.group`: \"v2.example.com\"");
    }

    @Test
    void prioritiesAndPortsHaveBounds() {
        assertThat(create(with(remote(), "/spec/groupPriorityMinimum", "20001")))
                .containsExactly(
                        "spec.groupPriorityMinimum: Invalid value: 20001: must be positive and less than 20000");
        assertThat(create(with(remote(), "/spec/service/port", "0")))
                .containsExactly("spec.service.port: Invalid value: 0: port is not valid: must be between 1 and 65535,"
                        + " inclusive");
    }

    @Test
    void onlyRemoteServersHaveCertificates() {
        ObjectNode local = remote();
        ((ObjectNode) local.path("spec")).put("caBundle", "Y2E=").remove("service");
        assertThat(create(local))
                .containsExactly(
                        "spec.caBundle: Invalid value: \"2 bytes\": local APIServices may not have a caBundle");
    }
}
