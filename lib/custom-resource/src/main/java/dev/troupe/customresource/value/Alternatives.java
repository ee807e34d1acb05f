package dev.troupe.customresource.value;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.validation.common.Path;
import dev.troupe.customresource.schema.Structural;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** {@code anyOf}, {@code oneOf}, {@code allOf} and {@code not}. */
final class Alternatives {
    private final List<ValueRules> anyOf;
    private final List<ValueRules> oneOf;
    private final List<ValueRules> allOf;
    private final @Nullable ValueRules not;

    private static final Alternatives NONE = new Alternatives(Json.object());
    private static final List<String> FIELDS = List.of("anyOf", "oneOf", "allOf", "not");

    /** Most schemas have none, and share one object. */
    static Alternatives of(JsonNode schema) {
        return FIELDS.stream().anyMatch(schema::has) ? new Alternatives(schema) : NONE;
    }

    private Alternatives(JsonNode schema) {
        anyOf = rules(schema.path("anyOf"));
        oneOf = rules(schema.path("oneOf"));
        allOf = rules(schema.path("allOf"));
        not = schema.path("not").isObject() ? ValueRules.of(Structural.of(schema.path("not"))) : null;
    }

    private static List<ValueRules> rules(JsonNode schemas) {
        return schemas.valueStream()
                .map(schema -> ValueRules.of(Structural.of(schema)))
                .toList();
    }

    void check(JsonNode value, Path place, ValidationResult findings) {
        if (!anyOf.isEmpty()) {
            any(value, place, findings);
        }
        if (!oneOf.isEmpty()) {
            one(value, place, findings);
        }
        if (!allOf.isEmpty()) {
            all(value, place, findings);
        }
        if (not != null && run(not, value, place).isEmpty()) {
            findings.general('"' + place.toString() + "\" must not validate the schema (not)");
        }
        findings.match();
    }

    private static ValidationResult run(ValueRules rules, JsonNode value, Path place) {
        ValidationResult findings = new ValidationResult();
        rules.check(value, null, place, findings);
        return findings;
    }

    private void any(JsonNode value, Path place, ValidationResult findings) {
        List<ValidationResult> failures = new ArrayList<>();
        for (ValueRules rules : anyOf) {
            ValidationResult result = run(rules, value, place);
            if (result.isEmpty()) {
                findings.add(result);
                return;
            }
            failures.add(result);
        }
        findings.general('"' + place.toString() + "\" must validate at least one schema (anyOf)");
        findings.add(nearest(failures));
    }

    private void one(JsonNode value, Path place, ValidationResult findings) {
        List<ValidationResult> failures = new ArrayList<>();
        List<ValidationResult> successes = new ArrayList<>();
        for (ValueRules rules : oneOf) {
            ValidationResult result = run(rules, value, place);
            (result.isEmpty() ? successes : failures).add(result);
        }
        if (successes.size() == 1) {
            findings.add(successes.getFirst());
            return;
        }
        String found = successes.isEmpty() ? "Found none valid" : "Found " + successes.size() + " valid alternatives";
        findings.general('"' + place.toString() + "\" must validate one and only one schema (oneOf). " + found);
        if (successes.isEmpty()) {
            findings.add(nearest(failures));
        }
    }

    private void all(JsonNode value, Path place, ValidationResult findings) {
        int valid = 0;
        for (ValueRules rules : allOf) {
            ValidationResult result = run(rules, value, place);
            valid += result.isEmpty() ? 1 : 0;
            findings.add(result);
        }
        if (valid < allOf.size()) {
            String none = valid == 0 ? ". None validated" : "";
            findings.general('"' + place.toString() + "\" must validate all the schemas (allOf)" + none);
        }
    }

    /** The failure with the most passed checks, the first of equal ones. */
    private static ValidationResult nearest(List<ValidationResult> failures) {
        ValidationResult best = failures.getFirst();
        for (ValidationResult failure : failures) {
            best = failure.matches() > best.matches() ? failure : best;
        }
        return best;
    }
}
