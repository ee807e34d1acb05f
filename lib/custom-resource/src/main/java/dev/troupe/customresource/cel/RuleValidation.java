package dev.troupe.customresource.cel;

import com.fasterxml.jackson.databind.JsonNode;
import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelValidationException;
import dev.cel.common.types.SimpleType;
import dev.troupe.api.Failures;
import dev.troupe.api.FieldError;
import dev.troupe.api.Json;
import dev.troupe.api.validation.common.Path;
import dev.troupe.customresource.Problems;
import dev.troupe.customresource.schema.Structural;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Compiles the rules in the schema of a definition, and refuses those that could be too expensive. */
public final class RuleValidation {
    private static final double MAX_RULE_COST = 10_000_000;
    private static final double MAX_TOTAL_COST = 100_000_000;
    private static final int MAX_REQUEST = 3 * 1024 * 1024;
    private static final int MAX_BLAMED = 4;

    private final Problems problems;
    private final boolean unchanged;
    private final List<Cost> costs = new ArrayList<>();

    private RuleValidation(Problems problems, boolean unchanged) {
        this.problems = problems;
        this.unchanged = unchanged;
    }

    private record Cost(Path place, double cost) {}

    /**
     * Where a schema is.
     *
     * @param count how often it can occur in an object; null if there is no limit
     * @param uncorrelated the list around it whose elements have no counterpart in the old object; null if there is none
     */
    private record Position(
            Path place, @Nullable Double count, @Nullable Path uncorrelated) {
        Position inside(JsonNode parent, Path part, @Nullable Path list) {
            Double maxElements = maxElements(parent);
            return new Position(
                    part,
                    count == null || maxElements == null ? null : count * maxElements,
                    uncorrelated == null ? list : uncorrelated);
        }

        private static @Nullable Double maxElements(JsonNode parent) {
            String limit = switch (Json.text(parent, "type")) {
                case "array" -> "maxItems";
                case "object" -> parent.has("additionalProperties") ? "maxProperties" : "";
                default -> "";
            };
            if (limit.isEmpty()) {
                return 1.0;
            }
            return parent.path(limit).isNumber()
                    ? Math.max(0, parent.path(limit).doubleValue())
                    : null;
        }
    }

    /**
     * Adds the errors of all rules.
     *
     * @param schema a valid schema
     * @param unchanged whether the schema was accepted before; then single rules may cost more
     */
    public static void check(Structural schema, Path place, boolean unchanged, Problems problems) {
        if (schema.hasRules()) {
            RuleValidation rules = new RuleValidation(problems, unchanged);
            rules.schema(schema, RuleType.of(schema, true, "selfType"), new Position(place, 1.0, null));
            rules.total(place);
        }
    }

    private void schema(Structural schema, @Nullable RuleType type, Position position) {
        JsonNode source = schema.source();
        if (schema.additional() != null && schema.additional().hasRules()) {
            Position inside = position.inside(source, position.place.child("additionalProperties"), null);
            schema(schema.additional(), type == null ? null : type.element(), inside);
        }
        schema.properties().forEach((name, property) -> {
            if (property.hasRules()) {
                Path place = position.place.child("properties").key(name);
                schema(property, RuleTree.fieldType(name, property, type), position.inside(source, place, null));
            }
        });
        if (schema.items() != null && schema.items().hasRules()) {
            Path list = schema.listType().equals("map") ? null : position.place;
            Position inside = position.inside(source, position.place.child("items"), list);
            schema(schema.items(), type == null ? null : type.element(), inside);
        }
        JsonNode rules = source.path("x-kubernetes-validations");
        if (rules.isEmpty()) {
            return;
        }
        if (type == null) {
            problems.invalid(
                    position.place.child("x-kubernetes-validations"),
                    "",
                    "internal error: failed to construct type information for x-kubernetes-validations rules: unable to"
                            + " convert structural schema to CEL declarations");
            return;
        }
        RuleCompiler compiler = new RuleCompiler(type);
        for (int i = 0; i < rules.size(); i++) {
            Path place = position.place.child("x-kubernetes-validations").index(i);
            rule(new RuleDefinition(rules.path(i)), type, compiler, position, place);
        }
    }

    private void rule(RuleDefinition definition, RuleType type, RuleCompiler compiler, Position position, Path place) {
        boolean optional = definition.hasOptionalOldSelf();
        CelAbstractSyntaxTree rule;
        try {
            rule = compiler.check(definition.rule(), optional);
        } catch (CelValidationException e) {
            invalid(place.child("rule"), definition, "compilation failed: " + Failures.text(e));
            return;
        }
        if (!CompiledRule.isBoolean(rule)) {
            invalid(place.child("rule"), definition, "cel expression must evaluate to a bool");
            return;
        }
        double times =
                position.count == null ? Math.floor((double) MAX_REQUEST / (type.minSize() + 1)) : position.count;
        cost(RuleCost.of(rule, type) * times, "estimated rule cost", place.child("rule"));
        if (!definition.messageExpression().isEmpty()) {
            message(definition, type, compiler, place.child("messageExpression"));
        }
        if (!CompiledRule.usesOldSelf(rule)) {
            if (definition.source().hasNonNull("optionalOldSelf")) {
                problems.invalid(
                        place.child("optionalOldSelf"),
                        definition.source().path("optionalOldSelf"),
                        "may not be set if oldSelf is not used in rule");
            }
        } else if (position.uncorrelated != null) {
            problems.invalid(
                    place.child("rule"),
                    Json.text(definition.source(), "rule"),
                    "oldSelf cannot be used on the uncorrelatable portion of the schema within "
                            + position.uncorrelated);
        }
    }

    private void message(RuleDefinition definition, RuleType type, RuleCompiler compiler, Path place) {
        try {
            CelAbstractSyntaxTree message =
                    compiler.check(definition.messageExpression(), definition.hasOptionalOldSelf());
            if (!message.getResultType().equals(SimpleType.STRING)) {
                invalid(place, definition, "messageExpression must evaluate to a string");
                return;
            }
            cost(RuleCost.of(message, type), "estimated messageExpression cost", place);
        } catch (CelValidationException e) {
            invalid(place, definition, "messageExpression compilation failed: " + Failures.text(e));
        }
    }

    private void invalid(Path place, RuleDefinition definition, String detail) {
        problems.add(FieldError.invalid(place.field(), definition.shown(), detail));
    }

    private void cost(double cost, String what, Path place) {
        costs.add(new Cost(place, cost));
        if (cost > MAX_RULE_COST && !unchanged) {
            problems.forbidden(place, tooExpensive(what, cost / MAX_RULE_COST));
        }
    }

    private void total(Path place) {
        double total = costs.stream().mapToDouble(Cost::cost).sum();
        if (total <= MAX_TOTAL_COST) {
            return;
        }
        costs.stream()
                .filter(cost -> cost.cost >= MAX_TOTAL_COST / 100)
                .sorted(Comparator.comparingDouble(Cost::cost).reversed())
                .limit(MAX_BLAMED)
                .forEach(cost -> problems.add(FieldError.forbidden(
                        cost.place.field(),
                        "contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema")));
        problems.forbidden(
                place,
                tooExpensive(
                        "x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema",
                        total / MAX_TOTAL_COST));
    }

    private static String tooExpensive(String what, double factor) {
        String times =
                factor > 100 ? "more than 100x" : String.format(Locale.ROOT, factor < 1.5 ? "%.6fx" : "%.1fx", factor);
        return what + " exceeds budget by factor of " + times + " (try simplifying the rule, or adding maxItems,"
                + " maxProperties, and maxLength where arrays, maps, and strings are declared)";
    }
}
