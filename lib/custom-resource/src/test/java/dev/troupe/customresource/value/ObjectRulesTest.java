package dev.troupe.customresource.value;

import static dev.troupe.customresource.Samples.messages;
import static dev.troupe.customresource.Samples.object;
import static dev.troupe.customresource.Samples.version;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.customresource.CustomVersion;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;

class ObjectRulesTest {
    @Test
    void removesUnknownFields() {
        CustomVersion version = version("""
                type: object
                properties:
                  spec:
                    type: object
                    properties:
                      known: {type: string}
                      items: {type: array, items: {type: object, properties: {a: {type: string}}}}
                      labels: {type: object, additionalProperties: {type: object, properties: {a: {type: string}}}}
                      any:
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                        properties: {strict: {type: object}}
                      template:
                        type: object
                        x-kubernetes-embedded-resource: true
                        x-kubernetes-preserve-unknown-fields: true
                """);
        ObjectNode object = object("""
                apiVersion: example.com/v1
                kind: Widget
                metadata: {name: a, other: kept}
                extra: 1
                spec:
                  known: x
                  foo: 1
                  items: [{a: x, bar: 1}]
                  labels: {x: {a: x, b: 1}}
                  any: {free: {a: 1}, strict: {a: 1}}
                  template: {apiVersion: v1, kind: Pod, metadata: {name: a, nam: b}, spec: {a: 1}}
                """);
        assertThat(version.prune(object))
                .containsExactly(
                        "extra",
                        "spec.any.strict.a",
                        "spec.foo",
                        "spec.items[0].bar",
                        "spec.labels.x.b",
                        "spec.template.metadata.nam");
        assertThat(object).isEqualTo(object("""
                apiVersion: example.com/v1
                kind: Widget
                metadata: {name: a, other: kept}
                spec:
                  known: x
                  items: [{a: x}]
                  labels: {x: {a: x}}
                  any: {free: {a: 1}, strict: {}}
                  template: {apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {a: 1}}
                """));
    }

    @Test
    void addsDefaultsAndRemovesForbiddenNulls() {
        CustomVersion version = version("""
                type: object
                properties:
                  spec:
                    type: object
                    default: {}
                    properties:
                      size: {type: integer, default: 3}
                      kept: {type: string, nullable: true, default: x}
                      gone: {type: string}
                      inner: {type: object, properties: {a: {type: string, default: b}}}
                      list: {type: array, items: {type: string, default: e}}
                      map: {type: object, additionalProperties: {type: string, default: v}}
                """);
        ObjectNode empty = object("{kind: Widget}");
        version.addDefaults(empty);
        assertThat(empty).isEqualTo(object("{kind: Widget, spec: {size: 3, kept: x}}"));

        ObjectNode nulls =
                object("{spec: {size: null, kept: null, gone: null, inner: {}, list: [null, a], map: {k: null}}}");
        version.addDefaults(nulls);
        assertThat(nulls).isEqualTo(object("{spec: {size: 3, kept: null, inner: {a: b}, list: [e, a], map: {k: v}}}"));
    }

    @Test
    void defaultsMayHaveAsManyValuesAsAnObject() {
        assertDefaultsFit(200, "{type: array, items: {type: integer}, default: [" + "0,".repeat(998) + "0]}");
    }

    @Test
    void defaultsMayHaveTwoMebibytesOfText() {
        assertDefaultsFit(32, "{type: string, default: " + "a".repeat(64 * 1024 - 1) + "}");
    }

    /** So many items of a list get the default of their only field, and a list with one more is refused. */
    private static void assertDefaultsFit(int items, String field) {
        CustomVersion version =
                version("{type: object, properties: {list: {type: array, items: {type: object, properties: {a: " + field
                        + "}}}}}");
        ObjectNode fitting = object("{list: [" + "{},".repeat(items - 1) + "{}]}");
        ObjectNode tooLong = object("{list: [" + "{},".repeat(items) + "{}]}");

        version.addDefaults(fitting);
        version.addDefaults(tooLong);

        assertThat(fitting.findValues("a")).hasSize(items);
        assertThat(version.create(fitting)).isEmpty();
        assertThat(tooLong.findValues("a")).isEmpty();
        assertThat(messages(version.create(tooLong))).singleElement().asString().contains("defaults of its schema");
        assertThat(version.update(fitting, tooLong, new ArrayList<>())).hasSize(1);
        assertThat(version.update(tooLong, tooLong, new ArrayList<>()))
                .as("a stored object stays writable")
                .isEmpty();
    }

    @Test
    void refusesDuplicates() {
        CustomVersion version = version("""
                type: object
                properties:
                  set: {type: array, x-kubernetes-list-type: set, items: {type: string}}
                  one: {type: array, x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [a], items: {type: object}}
                  two: {type: array, x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [a, b], items: {type: object}}
                """);
        ObjectNode wrong = object(
                "{set: [x, z, x, x], one: [{a: 1, c: 1}, {a: 1}, {}, {}], two: [{a: 1, b: 1}, {a: 1, b: 2}, {b: 1, a: 1}]}");
        assertThat(messages(version.create(wrong)))
                .containsExactlyInAnyOrder(
                        "set[2]: Duplicate value: \"x\"",
                        "one[1]: Duplicate value: {\"a\":1}",
                        "one[3]: Duplicate value: {}",
                        "two[2]: Duplicate value: {\"a\":1,\"b\":1}");
        assertThat(version.update(wrong, wrong, new ArrayList<>())).isEmpty();
        assertThat(version.update(object("{}"), wrong, new ArrayList<>())).hasSize(4);
    }

    @Test
    void checksEmbeddedObjects() {
        CustomVersion version = version("""
                type: object
                properties:
                  spec:
                    type: object
                    properties:
                      template:
                        type: object
                        x-kubernetes-embedded-resource: true
                        x-kubernetes-preserve-unknown-fields: true
                """);
        assertThat(version.create(object(
                        "{spec: {template: {apiVersion: v1, kind: Pod, metadata: {labels: {a: b}}, spec: {}}}}")))
                .isEmpty();
        assertThat(messages(version.create(object("{spec: {template: {metadata: {labels: {a: '-'}}}}}"))))
                .satisfiesExactly(
                        first -> assertThat(first).isEqualTo("spec.template.apiVersion: Required value"),
                        second -> assertThat(second).isEqualTo("spec.template.kind: Required value"),
                        third -> assertThat(third)
                                .startsWith("spec.template.metadata.labels: Invalid value: \"-\": a valid label must"));
        assertThat(messages(version.create(
                        object("{spec: {template: {apiVersion: a/b/c, kind: 7, metadata: {labels: [a]}}}}"))))
                .containsExactly(
                        "spec.template.apiVersion: Invalid value: \"a/b/c\": unexpected GroupVersion string: a/b/c",
                        "spec.template.kind: Invalid value: 7: must be a string",
                        "spec.template.metadata: Invalid value: {\"labels\":[\"a\"]}: json: cannot unmarshal array into"
                                + " Go struct field ObjectMeta.labels of type map[string]string");
    }
}
