package dev.troupe.api.validation.apps;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.quantity.Quantity;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindValidation;
import dev.troupe.api.validation.common.NameRule;
import dev.troupe.api.validation.common.ObjectReferenceRules;
import dev.troupe.api.validation.common.Path;
import dev.troupe.api.validation.common.ResourceQuantities;
import java.util.List;

/** Validates HorizontalPodAutoscalers. */
public final class AutoscalerValidation implements KindValidation {
    private static final long MAX_STABILIZATION_SECONDS = 3600;
    private static final long MAX_PERIOD_SECONDS = 1800;
    private static final List<String> SELECTIONS = List.of("Disabled", "Max", "Min");
    private static final List<String> POLICIES = List.of("Percent", "Pods");
    private static final List<String> METRICS_WITHOUT_PODS = List.of("External", "Object");
    private static final String AT_MOST = "must be less than or equal to ";
    private static final Path TARGET = Path.SPEC.child("scaleTargetRef");

    @Override
    public NameRule names() {
        return NameRule.DNS_SUBDOMAIN;
    }

    @Override
    public void content(ObjectNode autoscaler, Errors errors) {
        JsonNode spec = Fields.object(autoscaler, "spec");
        bounds(spec, errors);
        ObjectReferenceRules.check(target(autoscaler), TARGET, errors);
        int i = 0;
        for (JsonNode metric : Fields.list(spec, "metrics")) {
            MetricRules.check(metric, Path.SPEC.child("metrics").index(i++), errors);
        }
        scalingToZero(spec, errors);
        for (String direction : List.of("scaleUp", "scaleDown")) {
            JsonNode rules = Fields.object(Fields.object(spec, "behavior"), direction);
            if (rules.isObject()) {
                rules(rules, Path.SPEC.child("behavior").child(direction), errors);
            }
        }
    }

    private static JsonNode target(ObjectNode autoscaler) {
        return Fields.object(Fields.object(autoscaler, "spec"), "scaleTargetRef");
    }

    private static void bounds(JsonNode spec, Errors errors) {
        Long min = Fields.optionalNumber(spec, "minReplicas");
        long max = Fields.number(spec, "maxReplicas");
        Path maxPath = Path.SPEC.child("maxReplicas");
        if (min != null && min < 0) {
            errors.invalid(Path.SPEC.child("minReplicas"), min, "must be greater than or equal to 0");
        }
        if (max == 0) {
            errors.required(maxPath, "must be set and greater than 0");
        } else if (max < 0) {
            errors.invalid(maxPath, max, "must be greater than or equal to 1");
        }
        if (min != null && max < min) {
            errors.invalid(maxPath, max, "must be greater than or equal to `minReplicas`");
        }
    }

    /** A workload without pods has no metrics of its own that could bring it back. */
    private static void scalingToZero(JsonNode spec, Errors errors) {
        Long min = Fields.optionalNumber(spec, "minReplicas");
        boolean needsNoPods = Fields.list(spec, "metrics")
                .valueStream()
                .anyMatch(metric -> METRICS_WITHOUT_PODS.contains(Fields.text(metric, "type")));
        if (min != null && min == 0 && !needsNoPods) {
            errors.forbidden(
                    Path.SPEC.child("metrics"),
                    "must specify at least one Object or External metric to support scaling to zero replicas");
        }
    }

    @Override
    public void create(ObjectNode autoscaler, Errors errors) {
        targetVersion(target(autoscaler), errors);
    }

    /** The API version of a target that stays is not checked, as in Kubernetes. */
    @Override
    public void update(ObjectNode old, ObjectNode next, Errors errors) {
        JsonNode before = target(old);
        JsonNode after = target(next);
        boolean same = Fields.text(before, "kind").equals(Fields.text(after, "kind"))
                && Fields.text(before, "apiVersion").equals(Fields.text(after, "apiVersion"));
        if (!same) {
            targetVersion(after, errors);
        }
    }

    private static void targetVersion(JsonNode target, Errors errors) {
        boolean core = Fields.text(target, "kind").equals("ReplicationController");
        ObjectReferenceRules.version(target, core, TARGET, errors);
    }

    private static void rules(JsonNode rules, Path path, Errors errors) {
        Path window = path.child("stabilizationWindowSeconds");
        long seconds = Fields.number(rules, "stabilizationWindowSeconds");
        if (seconds < 0) {
            errors.invalid(window, seconds, "must be greater than or equal to zero");
        }
        if (seconds > MAX_STABILIZATION_SECONDS) {
            errors.invalid(window, seconds, AT_MOST + MAX_STABILIZATION_SECONDS);
        }
        String selection = Fields.text(rules, "selectPolicy");
        if (Fields.has(rules, "selectPolicy") && !SELECTIONS.contains(selection)) {
            errors.notSupported(path.child("selectPolicy"), selection, SELECTIONS);
        }
        JsonNode policies = Fields.list(rules, "policies");
        if (policies.isEmpty()) {
            errors.required(path.child("policies"), "must specify at least one Policy");
        }
        int i = 0;
        for (JsonNode policy : policies) {
            policy(policy, path.child("policies").index(i++), errors);
        }
        Quantity tolerance = ResourceQuantities.parse(rules.path("tolerance"));
        if (tolerance != null && tolerance.signum() < 0) {
            errors.invalid(path.child("tolerance"), tolerance.toString(), Errors.NEGATIVE);
        }
    }

    private static void policy(JsonNode policy, Path path, Errors errors) {
        String type = Fields.text(policy, "type");
        if (!POLICIES.contains(type)) {
            errors.notSupported(path.child("type"), type, POLICIES);
        }
        for (String field : List.of("value", "periodSeconds")) {
            long value = Fields.number(policy, field);
            if (value <= 0) {
                errors.invalid(path.child(field), value, Errors.NOT_POSITIVE);
            }
        }
        long period = Fields.number(policy, "periodSeconds");
        if (period > MAX_PERIOD_SECONDS) {
            errors.invalid(path.child("periodSeconds"), period, AT_MOST + MAX_PERIOD_SECONDS);
        }
    }

    @Override
    public void status(ObjectNode old, ObjectNode next, Errors errors) {
        JsonNode status = Fields.object(next, "status");
        errors.nonNegative(Path.STATUS, status, "currentReplicas");
        errors.nonNegative(Path.STATUS, status, "desiredReplicas");
    }
}
