package dev.troupe.expression.admission;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.FieldError;
import dev.troupe.api.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the expressions in webhook configurations and policies that do not compile. */
public final class ExpressionRules {
    private static final String EXPRESSION = "expression";
    /** Each takes some milliseconds to compile, in the request and then on every control node. */
    private static final int MAX_EXPRESSIONS = 1000;

    private final List<FieldError> errors = new ArrayList<>();

    private ExpressionRules() {}

    /** @param before the configuration as it is, null for a new one; its expressions are not checked again */
    public static List<FieldError> ofWebhooks(@Nullable JsonNode before, JsonNode next) {
        ExpressionRules rules = new ExpressionRules();
        JsonNode webhooks = next.path("webhooks");
        if (before != null && before.path("webhooks").equals(webhooks)) {
            return List.of();
        }
        if (hasTooMany(before, next)) {
            return tooMany("webhooks");
        }
        for (int i = 0; i < webhooks.size(); i++) {
            JsonNode conditions = webhooks.get(i).path("matchConditions");
            if (!conditions.isEmpty()) {
                rules.conditions(ExpressionCompiler.create(false), conditions, "webhooks[" + i + "]");
            }
        }
        return rules.errors;
    }

    /** @param before the policy as it is, null for a new one; its expressions are not checked again */
    public static List<FieldError> ofPolicy(@Nullable JsonNode before, JsonNode next) {
        ExpressionRules rules = new ExpressionRules();
        JsonNode spec = next.path("spec");
        if (before != null && before.path("spec").equals(spec)) {
            return List.of();
        }
        if (hasTooMany(before, next)) {
            return tooMany("spec");
        }
        ExpressionCompiler compiler =
                ExpressionCompiler.create(spec.path("paramKind").isObject());
        rules.conditions(compiler, spec.path("matchConditions"), "spec");
        rules.variables(compiler, spec.path("variables"));
        rules.list(compiler, spec.path("validations"), "spec.validations", EXPRESSION, ResultType.BOOL);
        ExpressionCompiler ofMessages = compiler.withoutAuthorizer();
        rules.list(ofMessages, spec.path("validations"), "spec.validations", "messageExpression", ResultType.STRING);
        rules.list(
                compiler,
                spec.path("auditAnnotations"),
                "spec.auditAnnotations",
                "valueExpression",
                ResultType.STRING_OR_NULL);
        rules.mutations(compiler, spec.path("mutations"));
        return rules.errors;
    }

    /** An object that is stored with more may keep them. */
    private static boolean hasTooMany(@Nullable JsonNode before, JsonNode next) {
        return count(next) > Math.max(MAX_EXPRESSIONS, before == null ? 0 : count(before));
    }

    private static int count(JsonNode object) {
        return Stream.of(EXPRESSION, "messageExpression", "valueExpression")
                .mapToInt(field -> object.findValues(field).size())
                .sum();
    }

    private static List<FieldError> tooMany(String path) {
        return List.of(FieldError.forbidden(path, "must have at most " + MAX_EXPRESSIONS + " expressions"));
    }

    private void conditions(ExpressionCompiler compiler, JsonNode conditions, String parent) {
        list(compiler, conditions, parent + ".matchConditions", EXPRESSION, ResultType.BOOL);
    }

    private void variables(ExpressionCompiler compiler, JsonNode variables) {
        for (int i = 0; i < variables.size(); i++) {
            String name = Json.text(variables.get(i), "name");
            String text = Json.text(variables.get(i), EXPRESSION);
            check("spec.variables[" + i + "].expression", text, () -> compiler.declare(name, text));
        }
    }

    private void mutations(ExpressionCompiler compiler, JsonNode mutations) {
        for (int i = 0; i < mutations.size(); i++) {
            String path = "spec.mutations[" + i + "].";
            one(compiler, mutations.get(i).path("jsonPatch"), path + "jsonPatch.", EXPRESSION, ResultType.JSON_PATCH);
            one(
                    compiler,
                    mutations.get(i).path("applyConfiguration"),
                    path + "applyConfiguration.",
                    EXPRESSION,
                    ResultType.OBJECT);
        }
    }

    private void list(ExpressionCompiler compiler, JsonNode list, String path, String field, ResultType type) {
        for (int i = 0; i < list.size(); i++) {
            one(compiler, list.get(i), path + '[' + i + "].", field, type);
        }
    }

    private void one(ExpressionCompiler compiler, JsonNode parent, String path, String field, ResultType type) {
        String text = Json.text(parent, field);
        check(path + field, text, () -> compiler.check(text, type));
    }

    /** An empty expression is an error elsewhere, or optional. */
    private void check(String path, String text, Runnable compilation) {
        if (text.isBlank()) {
            return;
        }
        try {
            compilation.run();
        } catch (ExpressionException invalid) {
            errors.add(FieldError.invalid(path, Json.object().textNode(text).toString(), invalid.detail()));
        }
    }
}
