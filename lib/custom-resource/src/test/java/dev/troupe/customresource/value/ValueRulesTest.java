package dev.troupe.customresource.value;

import static dev.troupe.customresource.Samples.messages;
import static dev.troupe.customresource.Samples.object;
import static dev.troupe.customresource.Samples.version;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.FieldError;
import dev.troupe.api.Json;
import dev.troupe.api.MessageBudget;
import dev.troupe.customresource.CustomVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The expected messages are those of Kubernetes' own tests and validator. */
class ValueRulesTest {
    /** The errors of the value of {@code field}, which has this schema. */
    private static List<String> errors(String schema, String value) {
        return messages(version("{type: object, properties: {field: " + schema + "}}")
                .create(object("{field: " + value + "}")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {type: object}                        | foo  | field: Invalid value: "string": field in body must be of type object: "string"
            {type: object}                        | 42   | field: Invalid value: "integer": field in body must be of type object: "integer"
            {type: object}                        | 1.2  | field: Invalid value: "number": field in body must be of type object: "number"
            {type: object}                        | []   | field: Invalid value: "array": field in body must be of type object: "array"
            {type: object}                        | null | field: Invalid value: "null": field in body must be of type object: "null"
            {x-kubernetes-int-or-string: true}    | true | field: Invalid value: "boolean": field in body must be of type integer,string: "boolean"
            {type: integer, format: int32}        | 2147483648 | <nil>: Invalid value: "": Checked value must be of type integer with format int32 in field
            {type: integer, format: int32}        | true | field: Invalid value: "": field in body must be of type int32: ""
            {type: string, pattern: '^a+$'}       | b    | field: Invalid value: "b": field in body should match '^a+$'
            {type: string, minLength: 3}          | ab   | field: Invalid value: "ab": field in body should be at least 3 chars long
            {type: string, maxLength: 2}          | abc  | field: Too long: may not be more than 2 bytes
            {type: array, maxItems: 1}            | [a, b] | field: Too many: 2: must have at most 1 item
            {type: array, minItems: 3}            | [a]  | field: Invalid value: 1: field in body should have at least 3 items
            {type: object, maxProperties: 2, additionalProperties: {type: boolean}} | {a: true, b: true, c: true} | field: Too many: 3: must have at most 2 items
            {type: object, minProperties: 1, additionalProperties: {type: boolean}} | {} | field: Invalid value: 0: field in body should have at least 1 properties
            {type: string, enum: [a, b]}          | c    | field: Unsupported value: "c": supported values: "a", "b"
            {type: integer, maximum: 10}          | 11   | field: Invalid value: 11: field in body should be less than or equal to 10
            {type: integer, maximum: 10, exclusiveMaximum: true} | 10 | field: Invalid value: 10: field in body should be less than 10
            {type: integer, minimum: 1}           | 0    | field: Invalid value: 0: field in body should be greater than or equal to 1
            {type: number, minimum: 0.5}          | 0.25 | field: Invalid value: 0.25: field in body should be greater than or equal to 0.5
            {type: integer, multipleOf: 5}        | 7    | field: Invalid value: 7: field in body should be a multiple of 5
            {type: string, format: date}          | x    | field: Invalid value: "x": field in body must be of type date: "x"
            {type: string, format: k8s-long-name} | a.-  | field: Invalid value: "a.-": field in body must be of type k8s-long-name: "a.-"
            {type: object, required: [nested], properties: {nested: {type: string}}} | {} | field.nested: Required value
            {not: {enum: [a]}}                    | a    | <nil>: Invalid value: "": "field" must not validate the schema (not)
            """)
    void hasKubernetesMessage(String schema, String value, String expected) {
        assertThat(errors(schema, value)).containsExactly(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {nullable: true, type: object}        | null
            {nullable: true}                      | 1.2
            {x-kubernetes-int-or-string: true}    | 42
            {x-kubernetes-int-or-string: true}    | foo
            {type: integer}                       | 3.0
            {type: number}                        | 3
            {type: number, multipleOf: 0.1}       | 0.3
            {type: integer, format: int64}        | 9223372036854775807
            {type: string, format: unknown}       | x
            {type: string, pattern: 'b'}          | abc
            {type: string, maxLength: 2}          | äö
            {type: integer, enum: [1, 2]}         | 2
            """)
    void isValid(String schema, String value) {
        assertThat(errors(schema, value)).isEmpty();
    }

    @Test
    void reportsTheNearestAlternative() {
        assertThat(errors("{x-kubernetes-int-or-string: true, anyOf: [{type: integer}, {type: string}]}", "1.2"))
                .containsExactlyInAnyOrder(
                        "<nil>: Invalid value: \"\": \"field\" must validate at least one schema (anyOf)",
                        "field: Invalid value: \"number\": field in body must be of type integer,string: \"number\"",
                        "field: Invalid value: \"number\": field in body must be of type integer: \"number\"",
                        "<nil>: Invalid value: \"\": Checked value must be of type integer (default format) in field");
    }

    @Test
    void countsValidAlternatives() {
        String schema = "{type: object, properties: {a: {type: string}, b: {type: string}},"
                + " oneOf: [{required: [a]}, {required: [b]}]}";
        assertThat(errors(schema, "{a: x}")).isEmpty();
        assertThat(errors(schema, "{a: x, b: x}"))
                .containsExactly("<nil>: Invalid value: \"\": \"field\" must validate one and only one schema (oneOf)."
                        + " Found 2 valid alternatives");
        assertThat(errors(schema, "{}"))
                .containsExactly(
                        "<nil>: Invalid value: \"\": \"field\" must validate one and only one schema (oneOf)."
                                + " Found none valid",
                        "field.a: Required value");
    }

    @Test
    void requiresAllOfAll() {
        assertThat(errors("{type: string, allOf: [{maxLength: 2}, {pattern: b}]}", "aaa"))
                .containsExactly(
                        "field: Too long: may not be more than 2 bytes",
                        "field: Invalid value: \"aaa\": field in body should match 'b'",
                        "<nil>: Invalid value: \"\": \"field\" must validate all the schemas (allOf). None validated");
    }

    @Test
    void oldErrorsOfUnchangedPartsDoNotCount() {
        CustomVersion version = version("""
                type: object
                properties:
                  spec:
                    type: object
                    properties:
                      name: {type: string, maxLength: 3}
                      size: {type: integer}
                      rows:
                        type: array
                        x-kubernetes-list-type: map
                        x-kubernetes-list-map-keys: [id]
                        items:
                          type: object
                          properties: {id: {type: string}, count: {type: integer, maximum: 5}, m: {type: integer}}
                """);
        String old = "{spec: {name: long, size: 1, rows: [{id: a, count: 9, m: 1}, {id: b, count: 8}]}}";
        assertThat(version.create(object(old))).hasSize(3);
        assertThat(messages(version.update(
                        object(old),
                        object(
                                "{spec: {name: long, size: 2, rows: [{id: b, count: 8}, {id: a, count: 9, m: 2}, {id: c, count: 7}]}}"),
                        new ArrayList<>())))
                .containsExactly(
                        "spec.rows[2].count: Invalid value: 7: spec.rows[2].count in body should be less than or equal to 5");
    }

    @Test
    void reportsTheFirstOfVeryManyErrors() {
        ObjectNode object = Json.object();
        ArrayNode list = object.putArray("list");
        for (int i = 0; i < 50_000; i++) {
            list.add(i);
        }
        List<FieldError> errors = version("{type: object, properties: {list: {type: array, items: {type: string}}}}")
                .create(object);

        assertThat(errors)
                .extracting(FieldError::field)
                .isEqualTo(IntStream.range(0, errors.size())
                        .mapToObj(i -> "list[" + i + "]")
                        .toList());
        int chars = errors.stream().mapToInt(FieldError::length).sum();
        assertThat(MessageBudget.MAX_CHARS)
                .as("the last error is the one that spends the budget")
                .isBetween(chars - errors.getLast().length() + 1, chars);
    }
}
