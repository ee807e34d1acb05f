package dev.troupe.api.validation.apps;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.quantity.Quantity;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.Names;
import dev.troupe.api.validation.common.ObjectReferenceRules;
import dev.troupe.api.validation.common.Path;
import dev.troupe.api.validation.common.ResourceQuantities;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Validates one metric of a HorizontalPodAutoscaler. */
final class MetricRules {
    private static final List<String> TYPES = List.of("ContainerResource", "External", "Object", "Pods", "Resource");

    /** The field of each type, in the order in which Kubernetes checks them. */
    private static final List<Map.Entry<String, String>> FIELDS = List.of(
            Map.entry("Object", "object"),
            Map.entry("External", "external"),
            Map.entry("Pods", "pods"),
            Map.entry("Resource", "resource"),
            Map.entry("ContainerResource", "containerResource"));

    private static final List<String> TARGETS = List.of("Utilization", "Value", "AverageValue");
    private static final String TYPE = "type";
    private static final String VALUE = "value";
    private static final String AVERAGE_VALUE = "averageValue";
    private static final String UTILIZATION = "averageUtilization";

    private MetricRules() {}

    static void check(JsonNode metric, Path path, Errors errors) {
        String type = Fields.text(metric, TYPE);
        if (type.isEmpty()) {
            errors.required(path.child(TYPE), "must specify a metric source type");
        }
        if (!TYPES.contains(type)) {
            errors.notSupported(path.child(TYPE), type, TYPES);
        }
        List<String> present = new ArrayList<>();
        String expected = "";
        for (Map.Entry<String, String> field : FIELDS) {
            String name = field.getValue();
            if (Fields.has(metric, name)) {
                present.add(name);
                if (present.size() == 1) {
                    source(Fields.object(metric, name), name, path.child(name), errors);
                }
            }
            expected = field.getKey().equals(type) ? name : expected;
        }
        if (!expected.isEmpty() && !present.contains(expected)) {
            errors.required(path.child(expected), "must populate information for the given metric source");
        }
        if (present.size() != 1) {
            present.remove(expected);
            present.forEach(other -> errors.forbidden(path.child(other), "must populate the given metric source only"));
        }
    }

    private static void source(JsonNode source, String type, Path path, Errors errors) {
        JsonNode target = Fields.object(source, "target");
        Path at = path.child("target");
        if (type.equals("resource") || type.equals("containerResource")) {
            resource(source, type.equals("containerResource"), path, errors);
            target(target, at, errors);
            alternatives(
                    target,
                    UTILIZATION,
                    AVERAGE_VALUE,
                    "must set either a target raw value or a target utilization",
                    "may not set both a target raw value and a target utilization",
                    at,
                    errors);
            return;
        }
        if (type.equals("object")) {
            JsonNode described = Fields.object(source, "describedObject");
            ObjectReferenceRules.check(described, path.child("describedObject"), errors);
            ObjectReferenceRules.version(described, true, path.child("describedObject"), errors);
        }
        name(Fields.object(source, "metric"), path.child("metric"), errors);
        target(target, at, errors);
        switch (type) {
            case "object" -> {
                if (!Fields.has(target, VALUE) && !Fields.has(target, AVERAGE_VALUE)) {
                    errors.required(at.child(AVERAGE_VALUE), "must set either a target value or averageValue");
                }
            }
            case "external" ->
                alternatives(
                        target,
                        AVERAGE_VALUE,
                        VALUE,
                        "must set either a target value for metric or a per-pod target",
                        "may not set both a target value for metric and a per-pod target",
                        at,
                        errors);
            default -> {
                if (!Fields.has(target, AVERAGE_VALUE)) {
                    errors.required(at.child(AVERAGE_VALUE), "must specify a positive target averageValue");
                }
            }
        }
    }

    private static void resource(JsonNode source, boolean ofContainer, Path path, Errors errors) {
        String name = Fields.text(source, "name");
        if (name.isEmpty()) {
            errors.required(path.child("name"), "must specify a resource name");
        } else if (ofContainer) {
            ResourceQuantities.containerResource(name, path.child("name"), errors);
        }
        if (ofContainer) {
            String container = Fields.text(source, "container");
            if (container.isEmpty()) {
                errors.required(path.child("container"), "must specify a container");
            } else {
                errors.invalid(path.child("container"), container, Names.dnsLabel(container));
            }
        }
    }

    /** One of two fields is required; the error about none names the first, the error about both the second. */
    private static void alternatives(
            JsonNode target, String first, String second, String none, String both, Path path, Errors errors) {
        boolean hasFirst = Fields.has(target, first);
        boolean hasSecond = Fields.has(target, second);
        if (!hasFirst && !hasSecond) {
            errors.required(path.child(first), none);
        }
        if (hasFirst && hasSecond) {
            errors.forbidden(path.child(second), both);
        }
    }

    private static void name(JsonNode metric, Path path, Errors errors) {
        String name = Fields.text(metric, "name");
        if (name.isEmpty()) {
            errors.required(path.child("name"), "must specify a metric name");
        } else {
            errors.invalid(path.child("name"), name, Names.pathSegment(name));
        }
    }

    private static void target(JsonNode target, Path path, Errors errors) {
        String type = Fields.text(target, TYPE);
        if (type.isEmpty()) {
            errors.required(path.child(TYPE), "must specify a metric target type");
        }
        if (!TARGETS.contains(type)) {
            errors.invalid(path.child(TYPE), type, "must be either Utilization, Value, or AverageValue");
        }
        for (String field : List.of(VALUE, AVERAGE_VALUE)) {
            Quantity amount = ResourceQuantities.parse(target.path(field));
            if (amount != null && amount.signum() <= 0) {
                errors.invalid(path.child(field), amount.toString(), "must be positive");
            }
        }
        Long utilization = Fields.optionalNumber(target, UTILIZATION);
        if (utilization != null && utilization < 1) {
            errors.invalid(path.child(UTILIZATION), utilization, "must be greater than 0");
        }
    }
}
