package dev.troupe.customresource.cel;

import com.fasterxml.jackson.databind.JsonNode;
import dev.cel.runtime.CelVariableResolver;
import dev.troupe.api.Failures;
import dev.troupe.api.FieldError;
import dev.troupe.api.validation.common.Path;
import dev.troupe.customresource.cel.CompiledRule.RuleFailure;
import dev.troupe.customresource.cel.RuleTree.Subject;
import dev.troupe.customresource.value.GoValues;
import dev.troupe.expression.cost.CostBudget;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Runs the rules for one object, and collects the errors. */
public final class RuleRun {
    /** Protects the server from huge objects; the estimate of costs allows few such rules anyway. */
    private static final int MAX_RULES = 1_000_000;

    private final List<FieldError> errors = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private final CostBudget budget = CostBudget.ofRules();
    private int rulesLeft = MAX_RULES;

    public List<FieldError> errors() {
        return errors;
    }

    /** What would be errors, if these parts of the object had changed. */
    public List<String> warnings() {
        return warnings;
    }

    /** Whether the rules were too expensive for this object. */
    boolean isStopped() {
        return rulesLeft < 0;
    }

    void check(List<CompiledRule> rules, Subject subject) {
        Values values;
        try {
            values = new Values(subject);
        } catch (IllegalArgumentException e) {
            fail(
                    subject,
                    Failures.text(e) + " evaluating rule: "
                            + rules.getFirst().definition().title());
            return;
        }
        for (CompiledRule rule : rules) {
            if (isStopped()) {
                return;
            }
            if (--rulesLeft < 0) {
                fail(
                        subject,
                        "validation failed due to running out of cost budget, no further validation rules will be run");
                return;
            }
            check(rule, subject, values);
        }
    }

    private void check(CompiledRule rule, Subject subject, Values values) {
        boolean optional = rule.definition().hasOptionalOldSelf();
        if (rule.usesOldSelf() && subject.old() == null && !optional) {
            return;
        }
        CelVariableResolver variables = optional ? values::findWithOptionalOldSelf : values::find;
        try {
            if (rule.holds(variables, budget)) {
                return;
            }
            FieldError error = error(rule, subject, variables, budget);
            if (!rule.usesOldSelf() && subject.change().isUnchanged()) {
                warnings.add(error.message());
            } else {
                errors.add(error);
            }
        } catch (RuleFailure e) {
            fail(subject, Failures.text(e));
            rulesLeft = e.isTooExpensive() ? -1 : rulesLeft;
        }
    }

    private void fail(Subject subject, String detail) {
        String type = GoValues.quote(subject.type().schema().type());
        errors.add(FieldError.invalid(subject.place().field(), type, detail));
    }

    private static FieldError error(
            CompiledRule rule, Subject subject, CelVariableResolver variables, CostBudget budget) {
        String place = subject.place().field();
        if (!rule.fieldPath().isEmpty()) {
            place = subject.place() == Path.ROOT ? rule.fieldPath() : place + '.' + rule.fieldPath();
        }
        String detail = rule.message(variables, budget);
        JsonNode value = subject.value();
        String shown = value.isContainerNode() ? null : GoValues.show(value);
        return switch (rule.definition().reason()) {
            case "FieldValueForbidden" -> FieldError.forbidden(place, detail);
            case "FieldValueRequired" -> FieldError.required(place, detail);
            case "FieldValueDuplicate" -> new FieldError(FieldError.Type.DUPLICATE, place, shown, "");
            default -> new FieldError(FieldError.Type.INVALID, place, shown, detail);
        };
    }

    /** The variables of rules. */
    private static final class Values {
        private final Optional<Object> self;
        private final Subject subject;
        private @Nullable Object oldSelf;

        Values(Subject subject) {
            this.subject = subject;
            this.self = Optional.of(RuleValues.of(subject.value(), subject.type()));
        }

        Optional<Object> find(String name) {
            return switch (name) {
                case "self" -> self;
                case "oldSelf" -> oldSelf();
                default -> Optional.empty();
            };
        }

        Optional<Object> findWithOptionalOldSelf(String name) {
            return name.equals("oldSelf") ? Optional.of(oldSelf()) : find(name);
        }

        private Optional<Object> oldSelf() {
            if (oldSelf == null && subject.old() != null) {
                oldSelf = RuleValues.of(subject.old(), subject.type());
            }
            return Optional.ofNullable(oldSelf);
        }
    }
}
