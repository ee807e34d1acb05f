package dev.troupe.api.validation.apps;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.validation.common.ConditionRules;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindValidation;
import dev.troupe.api.validation.common.LabelRules;
import dev.troupe.api.validation.common.NameRule;
import dev.troupe.api.validation.common.Names;
import dev.troupe.api.validation.common.Path;
import java.util.List;

/** Validates PodDisruptionBudgets: one of two bounds, a selector, and a policy. */
public final class DisruptionBudgetValidation implements KindValidation {
    private static final String AVAILABLE = "minAvailable";
    private static final String UNAVAILABLE = "maxUnavailable";
    private static final String POLICY = "unhealthyPodEvictionPolicy";
    private static final List<String> POLICIES = List.of("AlwaysAllow", "IfHealthyBudget");

    @Override
    public NameRule names() {
        return NameRule.PATH_SEGMENT;
    }

    @Override
    public void content(ObjectNode budget, Errors errors) {
        JsonNode spec = Fields.object(budget, "spec");
        if (Fields.has(spec, AVAILABLE) && Fields.has(spec, UNAVAILABLE)) {
            errors.invalid(Path.SPEC, shown(spec), "minAvailable and maxUnavailable cannot be both set");
        }
        for (String bound : List.of(AVAILABLE, UNAVAILABLE)) {
            if (Fields.has(spec, bound)) {
                share(spec.path(bound), Path.SPEC.child(bound), errors);
            }
        }
        LabelRules.selector(Fields.object(spec, "selector"), Path.SPEC.child("selector"), errors);
        String policy = Fields.text(spec, POLICY);
        if (Fields.has(spec, POLICY) && !POLICIES.contains(policy)) {
            errors.notSupported(Path.SPEC.child(POLICY), policy, POLICIES);
        }
    }

    private static void share(JsonNode value, Path path, Errors errors) {
        if (!value.isTextual()) {
            if (value.asLong(0) < 0) {
                errors.invalid(path, value.asLong(), Errors.NEGATIVE);
            }
            return;
        }
        String text = value.textValue();
        List<String> problems = Names.percent(text);
        errors.invalid(path, text, problems);
        String digits =
                problems.isEmpty() ? text.substring(0, text.length() - 1).replaceFirst("^0+", "") : "";
        if (digits.length() > 3 || (!digits.isEmpty() && Integer.parseInt(digits) > 100)) {
            errors.invalid(path, text, "must not be greater than 100%");
        }
    }

    /** The spec as in Kubernetes' error message, which shows the names of an internal type. */
    private static JsonNode shown(JsonNode spec) {
        ObjectNode shown = Json.object();
        shown.set("MinAvailable", spec.get(AVAILABLE));
        shown.set("Selector", Fields.has(spec, "selector") ? LabelRules.shown(spec.path("selector")) : null);
        shown.set("MaxUnavailable", spec.get(UNAVAILABLE));
        shown.set("UnhealthyPodEvictionPolicy", spec.get(POLICY));
        return shown;
    }

    @Override
    public void status(ObjectNode old, ObjectNode next, Errors errors) {
        JsonNode status = Fields.object(next, "status");
        ConditionRules.check(Fields.list(status, "conditions"), Path.STATUS.child("conditions"), errors);
        for (String count : List.of("disruptionsAllowed", "currentHealthy", "desiredHealthy", "expectedPods")) {
            errors.nonNegative(Path.STATUS, status, count);
        }
    }
}
