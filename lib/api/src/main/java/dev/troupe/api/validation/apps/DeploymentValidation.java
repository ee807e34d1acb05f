package dev.troupe.api.validation.apps;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindValidation;
import dev.troupe.api.validation.common.NameRule;
import dev.troupe.api.validation.common.Path;
import java.util.List;

/** Validates Deployments: the rules of ReplicaSets, and the update strategy. */
public final class DeploymentValidation implements KindValidation {

    @Override
    public NameRule names() {
        return NameRule.DNS_SUBDOMAIN;
    }

    @Override
    public void content(ObjectNode deployment, Errors errors) {
        JsonNode spec = Fields.object(deployment, "spec");
        WorkloadRules.spec(spec, errors);
        strategy(Fields.object(spec, "strategy"), Path.SPEC.child("strategy"), errors);
        errors.nonNegative(Path.SPEC, spec, "revisionHistoryLimit");
        Long deadline = Fields.optionalNumber(spec, "progressDeadlineSeconds");
        if (deadline != null) {
            errors.nonNegative(Path.SPEC, spec, "progressDeadlineSeconds");
            if (deadline <= Fields.number(spec, "minReadySeconds")) {
                errors.invalid(
                        Path.SPEC.child("progressDeadlineSeconds"), deadline, "must be greater than minReadySeconds");
            }
        }
    }

    @Override
    public void update(ObjectNode old, ObjectNode next, Errors errors) {
        WorkloadRules.selectorIsImmutable(old, next, errors);
    }

    @Override
    public void status(ObjectNode old, ObjectNode next, Errors errors) {
        JsonNode status = Fields.object(next, "status");
        WorkloadRules.counts(
                status,
                List.of("observedGeneration", "unavailableReplicas", "collisionCount"),
                List.of("updatedReplicas", "readyReplicas", "availableReplicas"),
                errors);
        WorkloadRules.collisionsOnlyGrow(old, next, errors);
    }

    private static void strategy(JsonNode strategy, Path path, Errors errors) {
        Path rolling = path.child("rollingUpdate");
        boolean hasRolling = Fields.has(strategy, "rollingUpdate");
        switch (Fields.text(strategy, "type")) {
            case "Recreate" -> {
                if (hasRolling) {
                    errors.forbidden(rolling, "may not be specified when strategy `type` is 'Recreate'");
                }
            }
            case "RollingUpdate" -> {
                if (hasRolling) {
                    rollingUpdate(strategy.path("rollingUpdate"), rolling, errors);
                } else {
                    errors.required(rolling, "this should be defaulted and never be nil");
                }
            }
            default -> errors.notSupported(path, strategy, List.of("Recreate", "RollingUpdate"));
        }
    }

    private static void rollingUpdate(JsonNode rolling, Path path, Errors errors) {
        JsonNode unavailable = rolling.path("maxUnavailable");
        JsonNode surge = rolling.path("maxSurge");
        PortionRules.check(unavailable, path.child("maxUnavailable"), errors);
        PortionRules.check(surge, path.child("maxSurge"), errors);
        if (PortionRules.isZero(unavailable) && PortionRules.isZero(surge)) {
            errors.invalid(path.child("maxUnavailable"), unavailable, "may not be 0 when `maxSurge` is 0");
        }
        PortionRules.atMostAll(unavailable, path.child("maxUnavailable"), errors);
    }
}
