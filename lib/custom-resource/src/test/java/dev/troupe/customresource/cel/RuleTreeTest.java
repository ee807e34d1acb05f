package dev.troupe.customresource.cel;

import static dev.troupe.customresource.Samples.messages;
import static dev.troupe.customresource.Samples.object;
import static dev.troupe.customresource.Samples.version;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.customresource.CustomVersion;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RuleTreeTest {
    private final List<String> warnings = new ArrayList<>();

    private static final String PROPERTIES = """
            size: {type: integer}
            half: {type: number}
            name: {type: string}
            namespace: {type: string}
            a-b: {type: string}
            absent: {type: string}
            port: {x-kubernetes-int-or-string: true}
            when: {type: string, format: date-time}
            day: {type: string, format: date}
            long: {type: string, format: duration}
            bytes: {type: string, format: byte}
            list: {type: array, items: {type: integer}}
            labels: {type: object, additionalProperties: {type: string}}
            set: {type: array, x-kubernetes-list-type: set, items: {type: string}}
            rows:
              type: array
              x-kubernetes-list-type: map
              x-kubernetes-list-map-keys: [k]
              items: {type: object, properties: {k: {type: string}, v: {type: integer}}}
            """;

    private static final String OBJECT = """
            kind: Widget
            metadata: {name: web}
            size: 3
            half: 0.5
            name: abc
            namespace: default
            a-b: dash
            port: 50%
            when: '2024-01-02T03:04:05Z'
            day: '2024-01-02'
            long: 1h30m
            bytes: QUI=
            list: [1, 2, 3]
            labels: {a: b, c: d}
            set: [a, b]
            rows: [{k: x, v: 1}, {k: w, v: 2}]
            """;

    private static CustomVersion withRule(String properties, String rule) {
        ObjectNode schema = Json.object().put("type", "object");
        schema.set("properties", object(properties));
        schema.set("x-kubernetes-validations", Json.array().add(object(rule)));
        return version(schema.toString());
    }

    /** The errors of the whole object for a rule of it. */
    private static List<String> errors(String rule) {
        return messages(
                withRule(PROPERTIES, Json.object().put("rule", rule).toString()).create(object(OBJECT)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "self.kind == 'Widget' && self.metadata.name == 'web'",
                "self.namespace == 'default' && self.__namespace__ == 'default' && self.a__dash__b == 'dash'",
                "!has(self.absent) && self.?absent.orValue('x') == 'x'",
                "type(self.port) == string && self.port.endsWith('%')",
                "self.when.getFullYear() == 2024 && self.day < self.when && self.long == duration('90m')",
                "self.bytes == b'AB' && self.half < 1 && string(10.0) == '10'",
                "self.list.all(i, i > 0) && self.list.exists_one(i, i == 2) && self.list.sum() == 6",
                "self.list.map(i, i * 2) == [2, 4, 6] && self.list.filter(i, i > 1).size() == 2",
                "self.labels.all(k, self.labels[k] != '') && self.labels.a == 'b' && !('z' in self.labels)",
                "self.set == ['b', 'a'] && self.set + ['a', 'z'] == ['a', 'b', 'z'] && self.list != [3, 2, 1]",
                "self.set != ['a', 'a'] && self.rows != [self.rows[0], self.rows[0]]",
                "[[1] + [2]].all(l, l.all(x, size(l + [x]) == 3))",
                "(self.rows + self.rows).size() == 2 && self.rows.exists(row, row.k == 'w' && row.v == 2)",
                "self.name.matches('^a.c$') && '%s-%d'.format([self.name, self.size]) == 'abc-3'"
            })
    void computesWithTypedValues(String rule) {
        assertThat(errors(rule)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            self.size > 3       | <nil>: Invalid value: failed rule: self.size > 3
            self.absent == 'x'  | <nil>: Invalid value: "object": no such key: absent evaluating rule: self.absent == 'x'
            self.list[7] == 1   | <nil>: Invalid value: "object": index out of bounds: 7 evaluating rule: self.list[7] == 1
            self.a__dash__b.matches(self.name + '(') | <nil>: Invalid value: "object": error parsing regexp: missing closing ): `abc(` evaluating rule: self.a__dash__b.matches(self.name + '(')
            self.size / 0 == 1  | <nil>: Invalid value: "object": division by zero evaluating rule: self.size / 0 == 1
            self.port > 3       | <nil>: Invalid value: "object": 'no such overload': call arguments did not match a supported operator, function or macro signature for rule: self.port > 3
            """)
    void explainsFailures(String rule, String expected) {
        assertThat(errors(rule)).containsExactly(expected);
    }

    @Test
    void errorsHaveTheMessageReasonAndPathOfTheRule() {
        ObjectNode small = object("{size: 1, labels: {a: b}}");
        assertThat(messages(withRule(PROPERTIES, "{rule: self.size > 1, message: too small, fieldPath: .size}")
                        .create(small)))
                .containsExactly("size: Invalid value: too small");
        assertThat(messages(withRule(
                                PROPERTIES,
                                "{rule: self.size > 1, messageExpression: \"'not ' + string(self.size)\","
                                        + " reason: FieldValueForbidden, fieldPath: \".labels['a']\"}")
                        .create(small)))
                .containsExactly("labels[a]: Forbidden: not 1");
        assertThat(messages(withRule(PROPERTIES, "{rule: self.size > 1, message: m, messageExpression: self.name}")
                        .create(small)))
                .containsExactly("<nil>: Invalid value: m");
    }

    @Test
    void transitionRulesCompareWithTheOldValue() {
        CustomVersion version = version("""
                type: object
                properties:
                  fixed: {type: string, x-kubernetes-validations: [{rule: self == oldSelf, message: is immutable}]}
                  once:
                    type: string
                    x-kubernetes-validations:
                    - {rule: "oldSelf.hasValue() || self == 'first'", optionalOldSelf: true}
                  rows:
                    type: array
                    x-kubernetes-list-type: map
                    x-kubernetes-list-map-keys: [k]
                    items:
                      type: object
                      properties:
                        k: {type: string}
                        v: {type: integer, x-kubernetes-validations: [{rule: self >= oldSelf}]}
                """);
        ObjectNode old = object("{fixed: a, once: first, rows: [{k: x, v: 5}, {k: z, v: 1}]}");
        assertThat(version.create(old)).isEmpty();
        assertThat(messages(version.create(object("{once: second}"))))
                .containsExactly("once: Invalid value: \"second\": failed rule: oldSelf.hasValue() || self == 'first'");
        assertThat(messages(version.update(
                        old,
                        object("{fixed: b, once: second, rows: [{k: z, v: 0}, {k: x, v: 6}, {k: w, v: 0}]}"),
                        warnings)))
                .containsExactly(
                        "fixed: Invalid value: \"b\": is immutable",
                        "rows[0].v: Invalid value: 0: failed rule: self >= oldSelf");
    }

    @Test
    void oldErrorsOfUnchangedPartsAreWarnings() {
        CustomVersion version = version("""
                type: object
                properties:
                  first: {type: string, x-kubernetes-validations: [{rule: self.size() < 3}]}
                  second: {type: string, x-kubernetes-validations: [{rule: self.size() < 3}]}
                """);
        assertThat(messages(version.update(
                        object("{first: long, second: ab}"), object("{first: long, second: more}"), warnings)))
                .containsExactly("second: Invalid value: \"more\": failed rule: self.size() < 3");
        assertThat(warnings).containsExactly("first: Invalid value: \"long\": failed rule: self.size() < 3");
    }

    @Test
    void rulesNeedAValidObject() {
        CustomVersion version = withRule(PROPERTIES, "{rule: self.size > 1}");
        assertThat(messages(version.create(object("{size: x}"))))
                .containsExactly(
                        "size: Invalid value: \"string\": size in body must be of type integer: \"string\"",
                        "<nil>: Invalid value: null: some validation rules were not checked because the object was"
                                + " invalid; correct the existing errors to complete validation");
    }

    @Test
    void stopsRulesThatNeedTooManySteps() {
        CustomVersion version = withRule(PROPERTIES, "{rule: 'self.list.all(a, self.list.all(b, a + b >= 0))'}");
        ObjectNode object = Json.object();
        ArrayNode list = object.putArray("list");
        for (int i = 0; i < 2_000; i++) {
            list.add(i);
        }
        assertThat(messages(version.create(object)))
                .singleElement()
                .asString()
                .contains("'operation cancelled: actual cost limit exceeded': no further validation rules will be run");
    }

    @Test
    void stopsRulesBeforeTheyFillTheMemory() {
        CustomVersion version =
                withRule(PROPERTIES, "{rule: \"self.name.replace('', self.name).replace('', self.name) != ''\"}");
        ObjectNode object = Json.object().put("name", "x".repeat(3_000));
        assertThat(messages(version.create(object)))
                .singleElement()
                .asString()
                .contains("'operation cancelled: actual cost limit exceeded': no further validation rules will be run");
        assertThat(version.create(object("{name: short}"))).isEmpty();
    }

    /** Each single rule is cheap enough. */
    @Test
    void theRulesOfAnObjectHaveOneBudget() {
        CustomVersion version = version("""
                type: object
                properties:
                  list:
                    type: array
                    items: {type: string, x-kubernetes-validations: [{rule: self.lowerAscii() + self.upperAscii() != self}]}
                """);
        ObjectNode object = Json.object();
        ArrayNode list = object.putArray("list");
        for (int i = 0; i < 60; i++) {
            list.add("x".repeat(500_000));
        }
        assertThat(messages(version.create(object)))
                .containsExactly("list[39]: Invalid value: \"string\": validation failed due to running out of cost"
                        + " budget, no further validation rules will be run");
    }
}
