package dev.troupe.api.validation.apps;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.select.LabelSelector;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindValidation;
import dev.troupe.api.validation.common.LabelRules;
import dev.troupe.api.validation.common.NameRule;
import dev.troupe.api.validation.common.Names;
import dev.troupe.api.validation.common.Path;
import dev.troupe.api.validation.common.SemanticEquality;
import dev.troupe.api.validation.pod.PodTemplateValidation;
import dev.troupe.api.validation.pod.TemplateRules;
import dev.troupe.api.validation.storage.ClaimSpecRules;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Validates StatefulSets. */
public final class StatefulSetValidation implements KindValidation {
    private static final List<String> CHANGEABLE = List.of(
            "replicas",
            "ordinals",
            "template",
            "updateStrategy",
            "revisionHistoryLimit",
            "persistentVolumeClaimRetentionPolicy",
            "minReadySeconds");

    @Override
    public NameRule names() {
        return NameRule.DNS_LABEL;
    }

    @Override
    public void content(ObjectNode set, Errors errors) {
        JsonNode spec = Fields.object(set, "spec");
        String management = Fields.text(spec, "podManagementPolicy");
        if (!management.equals("OrderedReady") && !management.equals("Parallel")) {
            errors.invalid(Path.SPEC.child("podManagementPolicy"), management, "must be 'OrderedReady' or 'Parallel'");
        }
        strategy(Fields.object(spec, "updateStrategy"), Path.SPEC.child("updateStrategy"), errors);
        JsonNode retention = Fields.object(spec, "persistentVolumeClaimRetentionPolicy");
        for (String when : List.of("whenDeleted", "whenScaled")) {
            String policy = Fields.text(retention, when);
            if (!policy.equals("Retain") && !policy.equals("Delete")) {
                errors.notSupported(
                        Path.SPEC.child("persistentVolumeClaimRetentionPolicy").child(when),
                        policy,
                        List.of("Retain", "Delete"));
            }
        }
        errors.nonNegative(Path.SPEC, spec, "replicas");
        errors.nonNegative(Path.SPEC, spec, "minReadySeconds");
        errors.nonNegative(Path.SPEC.child("ordinals"), Fields.object(spec, "ordinals"), "start");
        selectorAndTemplate(spec, errors);
    }

    private static void strategy(JsonNode strategy, Path path, Errors errors) {
        JsonNode rolling = Fields.object(strategy, "rollingUpdate");
        switch (Fields.text(strategy, "type")) {
            case "RollingUpdate" -> {
                errors.nonNegative(path.child("rollingUpdate"), rolling, "partition");
                if (Fields.has(rolling, "maxUnavailable")) {
                    maxUnavailable(
                            rolling.path("maxUnavailable"),
                            path.child("rollingUpdate").child("maxUnavailable"),
                            errors);
                }
            }
            case "OnDelete" -> {
                if (!rolling.isMissingNode()) {
                    errors.invalid(
                            path.child("rollingUpdate"), rolling, "only allowed for updateStrategy 'RollingUpdate'");
                }
            }
            default -> errors.invalid(path, strategy, "must be 'RollingUpdate' or 'OnDelete'");
        }
    }

    private static void maxUnavailable(JsonNode value, Path path, Errors errors) {
        PortionRules.check(value, path, errors);
        if (PortionRules.isZero(value)) {
            errors.invalid(path, value, "cannot be 0");
        }
        PortionRules.atMostAll(value, path, errors);
    }

    private static void selectorAndTemplate(JsonNode spec, Errors errors) {
        JsonNode selector = Fields.object(spec, "selector");
        Path selectorPath = Path.SPEC.child("selector");
        int before = errors.size();
        if (selector.isMissingNode()) {
            errors.required(selectorPath);
        } else {
            LabelRules.selector(selector, selectorPath, errors);
            if (LabelRules.isEmptySelector(selector)) {
                errors.invalid(selectorPath, selector, "empty selector is invalid for statefulset");
            }
        }
        JsonNode template = Fields.object(spec, "template");
        Path path = Path.SPEC.child("template");
        if ((selector.isMissingNode() || errors.size() == before)
                && !LabelSelector.of(selector)
                        .matches(LabelRules.toMap(Fields.object(template, "metadata"), "labels"))) {
            TemplateRules.unselected(template, path, errors);
        }
        PodTemplateValidation.template(asPod(spec, template), path, errors);
        TemplateRules.runsForever(template, "StatefulSet", path, errors);
    }

    /** The template with the claims as volumes, and without the names that the controller replaces. */
    private static JsonNode asPod(JsonNode spec, JsonNode template) {
        if (!(template instanceof ObjectNode own) || !(own.get("spec") instanceof ObjectNode)) {
            return template;
        }
        ObjectNode copy = own.deepCopy();
        ObjectNode pod = Json.child(copy, "spec");
        pod.remove(List.of("hostname", "subdomain"));
        ArrayNode volumes = Json.array();
        Set<String> claimed = new HashSet<>();
        for (JsonNode claim : Fields.list(spec, "volumeClaimTemplates")) {
            String name = Fields.text(Fields.object(claim, "metadata"), "name");
            if (claimed.add(name)) {
                volumes.addObject()
                        .put("name", name)
                        .putObject("persistentVolumeClaim")
                        .put("claimName", name);
            }
        }
        if (claimed.isEmpty()) {
            return copy;
        }
        for (JsonNode volume : Fields.list(pod, "volumes")) {
            if (!claimed.contains(Fields.text(volume, "name"))) {
                volumes.add(volume);
            }
        }
        pod.set("volumes", volumes);
        return copy;
    }

    /** Fields that cannot change are checked only here. */
    @Override
    public void create(ObjectNode set, Errors errors) {
        JsonNode spec = Fields.object(set, "spec");
        String service = Fields.text(spec, "serviceName");
        if (!service.isEmpty()) {
            errors.invalid(Path.SPEC.child("serviceName"), service, Names.dnsLabel(service));
        }
        int i = 0;
        for (JsonNode claim : Fields.list(spec, "volumeClaimTemplates")) {
            Path path = Path.SPEC.child("volumeClaimTemplates").index(i++).child("spec");
            ClaimSpecRules.check(Fields.object(claim, "spec"), path, errors);
        }
    }

    @Override
    public void update(ObjectNode old, ObjectNode next, Errors errors) {
        if (!SemanticEquality.equal(fixed(old), fixed(next))) {
            errors.forbidden(
                    Path.SPEC,
                    "updates to statefulset spec for fields other than 'replicas', 'ordinals', 'template',"
                            + " 'updateStrategy', 'revisionHistoryLimit', 'persistentVolumeClaimRetentionPolicy' and"
                            + " 'minReadySeconds' are forbidden");
        }
    }

    private static JsonNode fixed(ObjectNode set) {
        return set.get("spec") instanceof ObjectNode spec ? spec.deepCopy().remove(CHANGEABLE) : Json.object();
    }

    @Override
    public void status(ObjectNode old, ObjectNode next, Errors errors) {
        JsonNode status = Fields.object(next, "status");
        List<String> parts = List.of("readyReplicas", "currentReplicas", "updatedReplicas", "availableReplicas");
        errors.nonNegative(Path.STATUS, status, "replicas");
        parts.forEach(field -> errors.nonNegative(Path.STATUS, status, field));
        errors.nonNegative(Path.STATUS, status, "observedGeneration");
        errors.nonNegative(Path.STATUS, status, "collisionCount");
        for (String field : parts) {
            long count = Fields.number(status, field);
            if (count > Fields.number(status, "replicas")) {
                errors.invalid(Path.STATUS.child(field), count, "cannot be greater than status.replicas");
            }
        }
        long available = Fields.number(status, "availableReplicas");
        if (available > Fields.number(status, "readyReplicas")) {
            errors.invalid(
                    Path.STATUS.child("availableReplicas"), available, "cannot be greater than status.readyReplicas");
        }
        WorkloadRules.collisionsOnlyGrow(old, next, errors);
    }
}
