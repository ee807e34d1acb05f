package dev.troupe.customresource;

import static dev.troupe.customresource.Samples.object;
import static dev.troupe.customresource.Samples.version;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.apply.ServerSideApply;
import dev.troupe.api.schema.Schema;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class CustomSchemaTest {
    private static final Schema SCHEMA = version("""
            type: object
            properties:
              spec:
                type: object
                properties:
                  size: {type: integer}
                  free: {type: object, x-kubernetes-preserve-unknown-fields: true}
                  whole: {type: object, x-kubernetes-map-type: atomic, additionalProperties: {type: string}}
                  ports:
                    type: array
                    x-kubernetes-list-type: map
                    x-kubernetes-list-map-keys: [port, protocol]
                    items:
                      type: object
                      properties: {port: {type: integer}, protocol: {type: string, default: UDP}, name: {type: string}}
            """).schema();

    private static ObjectNode apply(String config) {
        return ServerSideApply.apply(null, object(config), SCHEMA, "kubectl", false, "", Instant.EPOCH);
    }

    @Test
    void ownersHavePartsByListTypeAndMapType() {
        ObjectNode applied = apply("""
                apiVersion: example.com/v1
                kind: Widget
                metadata: {name: a}
                spec:
                  size: 1
                  free: {a: {b: 1, c: [1]}}
                  whole: {a: b}
                  ports: [{port: 80, name: web}]
                """);
        assertThat(applied.at("/metadata/managedFields/0/fieldsV1")).isEqualTo(object("""
                f:spec:
                  f:free: {f:a: {.: {}, f:b: {}, f:c: {}}}
                  f:ports: {'k:{"port":80,"protocol":"UDP"}': {.: {}, f:name: {}, f:port: {}}}
                  f:size: {}
                  f:whole: {}
                """));
    }

    @Test
    void refusesFieldsThatTheSchemaDoesNotHave() {
        assertThatThrownBy(
                        () -> apply("{apiVersion: example.com/v1, kind: Widget, metadata: {name: a}, spec: {sise: 1}}"))
                .isInstanceOf(ApiException.class)
                .hasMessageContaining(".spec.sise: field not declared in schema");
    }
}
