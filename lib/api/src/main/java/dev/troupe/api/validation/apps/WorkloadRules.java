package dev.troupe.api.validation.apps;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.select.LabelSelector;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.LabelRules;
import dev.troupe.api.validation.common.Path;
import dev.troupe.api.validation.common.SemanticEquality;
import dev.troupe.api.validation.pod.PodTemplateValidation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Common rules of ReplicaSets and Deployments: replicas, a selector, and a pod template that matches it. */
public final class WorkloadRules {
    private WorkloadRules() {}

    static void spec(JsonNode spec, Errors errors) {
        errors.nonNegative(Path.SPEC, spec, "replicas");
        errors.nonNegative(Path.SPEC, spec, "minReadySeconds");
        JsonNode selector = Fields.object(spec, "selector");
        Path path = Path.SPEC.child("selector");
        int before = errors.size();
        if (selector.isMissingNode()) {
            errors.required(path);
        } else {
            LabelRules.selector(selector, path, errors);
            if (LabelRules.isEmptySelector(selector)) {
                errors.invalid(path, selector, "empty selector is invalid for deployment");
            }
        }
        // A missing selector selects nothing.
        boolean usable = selector.isMissingNode() || errors.size() == before;
        template(Fields.object(spec, "template"), usable ? selector : null, errors);
    }

    private static void template(JsonNode template, @Nullable JsonNode selector, Errors errors) {
        Path path = Path.SPEC.child("template");
        JsonNode metadata = Fields.object(template, "metadata");
        if (selector != null && !LabelSelector.of(selector).matches(LabelRules.toMap(metadata, "labels"))) {
            errors.invalid(
                    path.child("metadata").child("labels"),
                    LabelRules.sorted(metadata, "labels"),
                    "`selector` does not match template `labels`");
        }
        PodTemplateValidation.template(template, path, errors);
        JsonNode spec = Fields.object(template, "spec");
        Path specPath = path.child("spec");
        String restart = Fields.text(spec, "restartPolicy");
        if (!restart.equals("Always")) {
            errors.notSupported(specPath.child("restartPolicy"), restart, List.of("Always"));
        }
        if (Fields.has(spec, "activeDeadlineSeconds")) {
            errors.forbidden(
                    specPath.child("activeDeadlineSeconds"), "activeDeadlineSeconds in ReplicaSet is not Supported");
        }
    }

    /** The selector is immutable, because it determines the owner of each pod. */
    public static void selectorIsImmutable(ObjectNode old, ObjectNode next, Errors errors) {
        JsonNode before = Fields.object(Fields.object(old, "spec"), "selector");
        JsonNode after = Fields.object(Fields.object(next, "spec"), "selector");
        if (!SemanticEquality.equal(before, after)) {
            errors.invalid(Path.SPEC.child("selector"), LabelRules.shown(after), Errors.IMMUTABLE);
        }
    }

    static void collisionsOnlyGrow(ObjectNode old, ObjectNode next, Errors errors) {
        long collisions = Fields.number(Fields.object(next, "status"), "collisionCount");
        if (collisions < Fields.number(Fields.object(old, "status"), "collisionCount")) {
            errors.invalid(Path.STATUS.child("collisionCount"), collisions, "cannot be decremented");
        }
    }

    /**
     * Checks the numbers in a status: none may be negative, and those in the second list may not exceed
     * {@code replicas}.
     */
    static void counts(JsonNode status, List<String> plain, List<String> withinReplicas, Errors errors) {
        errors.nonNegative(Path.STATUS, status, "replicas");
        for (String field : withinReplicas) {
            errors.nonNegative(Path.STATUS, status, field);
        }
        for (String field : plain) {
            errors.nonNegative(Path.STATUS, status, field);
        }
        long replicas = Fields.number(status, "replicas");
        for (String field : withinReplicas) {
            long count = Fields.number(status, field);
            if (count > replicas) {
                errors.invalid(Path.STATUS.child(field), count, "cannot be greater than status.replicas");
            }
        }
        long available = Fields.number(status, "availableReplicas");
        if (available > Fields.number(status, "readyReplicas")) {
            errors.invalid(Path.STATUS.child("availableReplicas"), available, "cannot be greater than readyReplicas");
        }
    }
}
