package dev.troupe.customresource.cel;

import static dev.troupe.customresource.Samples.definition;
import static dev.troupe.customresource.Samples.messages;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.customresource.Samples;
import dev.troupe.customresource.definition.Definitions;
import java.util.List;
import org.junit.jupiter.api.Test;

class RuleValidationTest {
    private static final String PLACE = "spec.validation.openAPIV3Schema";

    private static List<String> errors(String schema) {
        return messages(Samples.withoutPrefix(Definitions.create(definition(schema)), PLACE));
    }

    private static String withRule(String rule) {
        return "{type: object, properties: {size: {type: integer}}, x-kubernetes-validations: [" + rule + "]}";
    }

    @Test
    void showsWhereARuleIsWrong() {
        assertThat(errors(withRule("{rule: self.sise > 1}")))
                .containsExactly(".x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.sise \\u003e 1\","
                        + "\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\","
                        + "\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:5: undefined field"
                        + " 'sise'\n | self.sise > 1\n | ....^");
    }

    @Test
    void checksTheTypesOfResults() {
        assertThat(errors(withRule("{rule: self.size}")))
                .singleElement()
                .asString()
                .endsWith(": cel expression must evaluate to a bool");
        assertThat(errors(withRule("{rule: self.size > 1, messageExpression: self.size}")))
                .singleElement()
                .asString()
                .startsWith(".x-kubernetes-validations[0].messageExpression: Invalid value: ")
                .endsWith(": messageExpression must evaluate to a string");
    }

    @Test
    void namesASyntaxError() {
        assertThat(errors(withRule("{rule: self = 42}")))
                .singleElement()
                .asString()
                .contains("<input>:1:6: Syntax error: ");
    }

    @Test
    void checksTextsInsideRules() {
        assertThat(errors(withRule("{rule: \"'a'.matches(')')\"}")))
                .singleElement()
                .asString()
                .contains("compilation failed: ERROR: <input>:1:13: invalid matches argument");
        assertThat(errors(withRule("{rule: \"[1, 'a'].size() > 0\"}")))
                .singleElement()
                .asString()
                .contains("ERROR: <input>:1:5: expected type 'int' but found 'string'");
    }

    @Test
    void oldSelfNeedsACounterpart() {
        assertThat(errors("""
                type: object
                properties:
                  list:
                    type: array
                    maxItems: 5
                    items: {type: integer, x-kubernetes-validations: [{rule: self == oldSelf}]}
                """))
                .containsExactly(".properties[list].items.x-kubernetes-validations[0].rule: Invalid value: \"self =="
                        + " oldSelf\": oldSelf cannot be used on the uncorrelatable portion of the schema within "
                        + PLACE + ".properties[list]");
        assertThat(errors(withRule("{rule: self.size > 1, optionalOldSelf: true}")))
                .containsExactly(".x-kubernetes-validations[0].optionalOldSelf: Invalid value: true: may not be set if"
                        + " oldSelf is not used in rule");
    }

    @Test
    void estimatesTheCostOfANameByItsUsualLimit() {
        assertThat(errors("""
                type: object
                properties:
                  list: {type: array, maxItems: 1000, items: {type: string, maxLength: 10}}
                x-kubernetes-validations: [{rule: "self.list.all(a, self.metadata.name.contains(a))"}]
                """)).isEmpty();
    }

    @Test
    void refusesExpensiveRules() {
        String schema = """
                type: object
                properties:
                  list:
                    type: array
                    %s
                    items: {type: string, maxLength: 10}
                    x-kubernetes-validations: [{rule: "self.all(a, self.all(b, a == b || a != b))"}]
                """;
        assertThat(errors(schema.formatted("maxItems: 100"))).isEmpty();
        assertThat(errors(schema.formatted("")))
                .containsExactly(
                        ".properties[list].x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds"
                                + " budget by factor of more than 100x (try simplifying the rule, or adding maxItems,"
                                + " maxProperties, and maxLength where arrays, maps, and strings are declared)",
                        ".properties[list].x-kubernetes-validations[0].rule: Forbidden: contributed to estimated rule"
                                + " cost total exceeding cost limit for entire OpenAPIv3 schema",
                        ": Forbidden: x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema"
                                + " exceeds budget by factor of more than 100x (try simplifying the rule, or adding"
                                + " maxItems, maxProperties, and maxLength where arrays, maps, and strings are"
                                + " declared)");
    }

    @Test
    void defaultsMustKeepTheRules() {
        assertThat(errors("""
                type: object
                properties:
                  size: {type: integer, default: 0, x-kubernetes-validations: [{rule: self > 0}]}
                """)).containsExactly(".properties[size].default: Invalid value: 0: failed rule: self > 0");
    }

    @Test
    void keepsAcceptedRulesInUnchangedSchemas() {
        ObjectNode definition = definition("""
                type: object
                properties:
                  text: {type: string, x-kubernetes-validations: [{rule: "self.matches('^([a-z]+[0-9]+)+([a-z]+[0-9]+)+([a-z]+[0-9]+)+([a-z]+[0-9]+)+([a-z]+[0-9]+)+([a-z]+[0-9]+)+([a-z]+[0-9]+)+([a-z]+[0-9]+)+([a-z]+[0-9]+)+$')"}]}
                """);
        assertThat(messages(Definitions.create(definition)))
                .singleElement()
                .asString()
                .contains("estimated rule cost exceeds budget by factor of 1.1");
        assertThat(Definitions.update(definition, definition.deepCopy())).isEmpty();
    }
}
