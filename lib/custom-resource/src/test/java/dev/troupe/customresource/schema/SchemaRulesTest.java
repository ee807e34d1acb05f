package dev.troupe.customresource.schema;

import static dev.troupe.customresource.Samples.definition;
import static dev.troupe.customresource.Samples.messages;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.customresource.Samples;
import dev.troupe.customresource.definition.Definitions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The expected messages are those of Kubernetes' own tests. */
class SchemaRulesTest {
    private static final String PLACE = "spec.validation.openAPIV3Schema";

    private static List<String> errors(String schema) {
        return messages(Samples.withoutPrefix(Definitions.create(definition(schema)), PLACE));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {type: ''}                                      | .type: Required value: must not be empty at the root
            {type: integer}                                 | .type: Invalid value: "integer": must be object at the root
            {type: object, additionalProperties: {type: string}} | .additionalProperties: Forbidden: must not be used at the root
            {type: object, properties: {a: {}}}             | .properties[a].type: Required value: must not be empty for specified object fields
            {type: object, properties: {a: {type: array}}}  | .properties[a].items: Required value: must be specified
            {type: object, properties: {a: {type: string, pattern: '+'}}} | .properties[a].pattern: Invalid value: "+": must be a valid regular expression, but isn't: error parsing regexp: missing argument to repetition operator: `+`
            {type: object, not: {properties: {a: {}}}}      | .properties[a]: Required value: because it is defined in spec.validation.openAPIV3Schema.not.properties[a]
            {type: object, properties: {a: {type: string}}, anyOf: [{properties: {a: {type: string}}}]} | .anyOf[0].properties[a].type: Forbidden: must be empty to be structural
            {type: object, x-kubernetes-embedded-resource: true} | .properties: Required value: must not be empty if x-kubernetes-embedded-resource is true without x-kubernetes-preserve-unknown-fields
            {type: object, properties: {metadata: {type: object, properties: {labels: {type: object}}}}} | .properties[metadata]: Forbidden: must not specify anything other than name and generateName, but metadata is implicitly specified
            {type: object, properties: {a: {type: string, uniqueItems: true}}} | .properties[a].uniqueItems: Forbidden: uniqueItems cannot be set to true since the runtime complexity becomes quadratic
            {type: object, properties: {a: {$ref: b}}}      | .properties[a].$ref: Forbidden: $ref is not supported
            {type: object, nullable: true}                  | .nullable: Forbidden: nullable cannot be true at the root
            {type: object, properties: {a: {type: integer, default: b}}} | .properties[a].default: Invalid value: "string":  in body must be of type integer: "string"
            {type: object, properties: {a: {type: object, default: {b: 1}}}} | .properties[a].default: Invalid value: {"b":1}: must not have unknown fields
            {type: object, properties: {a: {type: array, x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [k], items: {type: object, properties: {k: {type: string}}}}}} | .properties[a].items.properties[k].default: Required value: this property is in x-kubernetes-list-map-keys, so it must have a default or be a required property
            {type: object, properties: {a: {type: array, x-kubernetes-list-type: set, items: {type: object}}}} | .properties[a].items.x-kubernetes-map-type: Invalid value: null: must be atomic as item of a list with x-kubernetes-list-type=set
            {type: object, x-kubernetes-validations: [{rule: ' '}]} | .x-kubernetes-validations[0].rule: Required value: rule is not specified
            {type: object, x-kubernetes-validations: [{rule: 'true', fieldPath: .b}]} | .x-kubernetes-validations[0].fieldPath: Invalid value: ".b": must be a valid path
            """)
    void hasKubernetesMessage(String schema, String expected) {
        assertThat(errors(schema)).containsExactly(expected);
    }

    /** Kubernetes refuses these when it decodes the definition. */
    @Test
    void refusesValuesOfWrongTypes() {
        assertThat(errors("""
                type: object
                properties:
                  a: {type: array, items: {type: string, maxLength: 1.5, anyOf: {pattern: b}}}
                  b: {type: object, additionalProperties: {type: 1, x-kubernetes-validations: [{rule: true}]}}
                  c: text
                """))
                .containsExactly(
                        ".properties[a].items.anyOf: Invalid value: {\"pattern\":\"b\"}: must be a list",
                        ".properties[a].items.maxLength: Invalid value: 1.5: must be an integer",
                        ".properties[b].additionalProperties.type: Invalid value: 1: must be a string",
                        ".properties[b].additionalProperties.x-kubernetes-validations[0].rule: Invalid value: true: must"
                                + " be a string",
                        ".properties[c]: Invalid value: \"text\": must be an object");
    }

    @Test
    void acceptsIntegersOrTextsInTheUsualForms() {
        assertThat(errors("""
                type: object
                properties:
                  a: {x-kubernetes-int-or-string: true}
                  b: {x-kubernetes-int-or-string: true, anyOf: [{type: integer}, {type: string}], allOf: [{pattern: abc}]}
                  c: {x-kubernetes-int-or-string: true, allOf: [{anyOf: [{type: integer}, {type: string}]}, {pattern: abc}]}
                """)).isEmpty();
    }

    @Test
    void acceptsDeepSchemas() {
        ObjectNode schema = Json.object().put("type", "string");
        for (int i = 0; i < 400; i++) {
            ObjectNode around = Json.object().put("type", "object");
            around.putObject("properties").set("a", schema);
            schema = around;
        }
        ObjectNode definition = definition("type: object");
        ((ObjectNode) definition.at("/spec/versions/0/schema")).set("openAPIV3Schema", schema);
        assertThat(Definitions.create(definition)).isEmpty();
    }
}
