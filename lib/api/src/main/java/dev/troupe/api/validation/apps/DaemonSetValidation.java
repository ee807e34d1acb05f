package dev.troupe.api.validation.apps;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.select.LabelSelector;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindValidation;
import dev.troupe.api.validation.common.LabelRules;
import dev.troupe.api.validation.common.NameRule;
import dev.troupe.api.validation.common.Path;
import dev.troupe.api.validation.pod.PodTemplateValidation;
import dev.troupe.api.validation.pod.TemplateRules;
import java.util.List;

/** Validates DaemonSets. */
public final class DaemonSetValidation implements KindValidation {
    private static final List<String> COUNTS = List.of(
            "currentNumberScheduled",
            "numberMisscheduled",
            "desiredNumberScheduled",
            "numberReady",
            "observedGeneration",
            "updatedNumberScheduled",
            "numberAvailable",
            "numberUnavailable",
            "collisionCount");

    @Override
    public NameRule names() {
        return NameRule.DNS_SUBDOMAIN;
    }

    @Override
    public void content(ObjectNode set, Errors errors) {
        JsonNode spec = Fields.object(set, "spec");
        JsonNode selector = Fields.object(spec, "selector");
        JsonNode template = Fields.object(spec, "template");
        Path path = Path.SPEC.child("template");
        int before = errors.size();
        LabelRules.selector(selector, Path.SPEC.child("selector"), errors);
        boolean usable = errors.size() == before;
        if (usable
                && !LabelSelector.of(selector)
                        .matches(LabelRules.toMap(Fields.object(template, "metadata"), "labels"))) {
            TemplateRules.unselected(template, path, errors);
        }
        if (!selector.isMissingNode() && LabelRules.isEmptySelector(selector)) {
            errors.invalid(Path.SPEC.child("selector"), selector, "empty selector is invalid for daemonset");
        }
        PodTemplateValidation.template(template, path, errors);
        TemplateRules.runsForever(template, "DaemonSet", path, errors);
        errors.nonNegative(Path.SPEC, spec, "minReadySeconds");
        strategy(Fields.object(spec, "updateStrategy"), Path.SPEC.child("updateStrategy"), errors);
        errors.nonNegative(Path.SPEC, spec, "revisionHistoryLimit");
    }

    private static void strategy(JsonNode strategy, Path path, Errors errors) {
        switch (Fields.text(strategy, "type")) {
            case "OnDelete" -> {}
            case "RollingUpdate" -> {
                Path rolling = path.child("rollingUpdate");
                if (Fields.has(strategy, "rollingUpdate")) {
                    rollingUpdate(strategy.path("rollingUpdate"), rolling, errors);
                } else {
                    errors.required(rolling);
                }
            }
            default -> errors.notSupported(path, strategy, List.of("RollingUpdate", "OnDelete"));
        }
    }

    private static void rollingUpdate(JsonNode rolling, Path path, Errors errors) {
        JsonNode unavailable = rolling.path("maxUnavailable");
        JsonNode surge = rolling.path("maxSurge");
        PortionRules.check(unavailable, path.child("maxUnavailable"), errors);
        PortionRules.check(surge, path.child("maxSurge"), errors);
        PortionRules.atMostAll(unavailable, path.child("maxUnavailable"), errors);
        PortionRules.atMostAll(surge, path.child("maxSurge"), errors);
        boolean replaces = !PortionRules.isZero(unavailable);
        boolean surges = !PortionRules.isZero(surge);
        if (replaces && surges) {
            errors.invalid(path.child("maxSurge"), surge, "may not be set when maxUnavailable is non-zero");
        } else if (!replaces && !surges) {
            errors.required(path.child("maxUnavailable"), "cannot be 0 when maxSurge is 0");
        }
    }

    @Override
    public void update(ObjectNode old, ObjectNode next, Errors errors) {
        WorkloadRules.selectorIsImmutable(old, next, errors);
    }

    @Override
    public void status(ObjectNode old, ObjectNode next, Errors errors) {
        JsonNode status = Fields.object(next, "status");
        COUNTS.forEach(field -> errors.nonNegative(Path.STATUS, status, field));
        WorkloadRules.collisionsOnlyGrow(old, next, errors);
    }
}
