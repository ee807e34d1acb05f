package dev.troupe.customresource.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.FieldError;
import dev.troupe.api.validation.common.Path;
import dev.troupe.customresource.cel.RuleRun;
import dev.troupe.customresource.cel.RuleTree;
import dev.troupe.customresource.value.CorrelatedObject;
import dev.troupe.customresource.value.EmbeddedObjects;
import dev.troupe.customresource.value.GoValues;
import dev.troupe.customresource.value.UnknownFields;
import dev.troupe.customresource.value.ValidationResult;
import dev.troupe.customresource.value.ValueRules;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks that the default values in a schema are valid by that schema. */
public final class DefaultRules {
    private final List<FieldError> errors = new ArrayList<>();

    private DefaultRules() {}

    public static List<FieldError> check(Structural schema, Path place) {
        DefaultRules rules = new DefaultRules();
        rules.values(schema, place);
        return rules.errors;
    }

    /** The errors that the rules ({@code x-kubernetes-validations}) of a valid schema find in its defaults. */
    public static List<FieldError> checkRules(Structural schema, Path place) {
        DefaultRules rules = new DefaultRules();
        rules.rules(schema, schema.hasRules() ? RuleTree.of(schema, true) : null, place);
        return rules.errors;
    }

    private void values(Structural schema, Path place) {
        if (schema.defaultValue() != null) {
            value(schema.defaultValue(), schema, place.child("default"));
        }
        // Kubernetes does not look into additionalProperties either.
        if (schema.items() != null) {
            values(schema.items(), place.child("items"));
        }
        schema.properties()
                .forEach((name, property) ->
                        values(property, place.child("properties").key(name)));
    }

    private void rules(Structural schema, @Nullable RuleTree tree, Path place) {
        if (tree == null) {
            return;
        }
        if (schema.defaultValue() != null) {
            run(tree, schema.defaultValue(), place.child("default"));
        }
        if (schema.items() != null) {
            rules(schema.items(), tree.items(), place.child("items"));
        }
        schema.properties()
                .forEach((name, property) -> rules(
                        property, tree.property(name), place.child("properties").key(name)));
    }

    private void value(JsonNode value, Structural schema, Path place) {
        JsonNode known = value.deepCopy();
        if (!UnknownFields.removeFrom(known, schema).isEmpty()) {
            errors.add(FieldError.invalid(place.field(), GoValues.show(value), "must not have unknown fields"));
        }
        List<FieldError> found = new ArrayList<>();
        if (value instanceof ObjectNode object) {
            found.addAll(EmbeddedObjects.check(object, schema));
        }
        if (found.isEmpty()) {
            ValidationResult findings = new ValidationResult();
            ValueRules.of(schema).check(value, null, Path.ROOT, findings);
            found.addAll(findings.toList());
        }
        found.forEach(error -> add(error, place));
    }

    /** Runs the rules as for a new value, and as for one that stays. */
    private void run(RuleTree tree, JsonNode value, Path place) {
        RuleRun run = new RuleRun();
        tree.check(value, value, Path.ROOT, CorrelatedObject.CREATED, run);
        if (run.errors().isEmpty()) {
            tree.check(value, null, Path.ROOT, CorrelatedObject.CREATED, run);
        }
        run.errors().forEach(error -> add(error, place));
    }

    private void add(FieldError error, Path place) {
        String field = error.field().equals(Path.ROOT.field()) ? place.field() : place + "." + error.field();
        errors.add(new FieldError(error.type(), field, error.value(), error.detail()));
    }
}
