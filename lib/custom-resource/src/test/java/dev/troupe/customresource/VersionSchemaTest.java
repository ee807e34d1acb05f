package dev.troupe.customresource;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.FieldError;
import dev.troupe.api.Json;
import dev.troupe.api.validation.common.Path;
import dev.troupe.expression.SafeRegex;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class VersionSchemaTest {
    @ParameterizedTest
    @ValueSource(strings = {"((a{1000}){1000}){1000}", "(?i)[\\x{1c80}]"})
    void refusesAnExpensivePatternUnlessItIsStored(String pattern) {
        ObjectNode withRule = text();
        withRule.putArray("x-kubernetes-validations").addObject().put("rule", "self.matches(r'" + pattern + "')");
        for (ObjectNode field : List.of(text().put("pattern", pattern), withRule)) {
            assertThat(errors(field, false)).singleElement().asString().contains(SafeRegex.REFUSED);
            assertThat(errors(field, true)).isEmpty();
        }
    }

    private static ObjectNode text() {
        return Json.object().put("type", "string").put("default", "a");
    }

    private static List<FieldError> errors(ObjectNode field, boolean unchanged) {
        ObjectNode schema = Json.object().put("type", "object");
        schema.putObject("properties").set("a", field);
        Problems problems = new Problems();
        VersionSchema.check(schema, false, unchanged, Path.ROOT.child("schema"), problems);
        return problems.toList();
    }
}
