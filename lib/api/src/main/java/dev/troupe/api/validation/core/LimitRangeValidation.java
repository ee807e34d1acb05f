package dev.troupe.api.validation.core;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.quantity.Quantity;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindValidation;
import dev.troupe.api.validation.common.NameRule;
import dev.troupe.api.validation.common.Names;
import dev.troupe.api.validation.common.Path;
import dev.troupe.api.validation.common.ResourceQuantities;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Validates LimitRanges: names of resources, and bounds that contradict each other. */
public final class LimitRangeValidation implements KindValidation {
    private static final String MIN = "min";
    private static final String MAX = "max";
    private static final String LIMIT = "default";
    private static final String REQUEST = "defaultRequest";
    private static final String RATIO = "maxLimitRequestRatio";
    private static final Set<String> TYPES = Set.of("Pod", "Container", "PersistentVolumeClaim");

    @Override
    public NameRule names() {
        return NameRule.DNS_SUBDOMAIN;
    }

    @Override
    public void content(ObjectNode limitRange, Errors errors) {
        Path path = Path.SPEC.child("limits");
        Set<String> types = new HashSet<>();
        int i = 0;
        for (JsonNode item : Fields.list(Fields.object(limitRange, "spec"), "limits")) {
            Path at = path.index(i++);
            String type = Fields.text(item, "type");
            type(type, at.child("type"), errors);
            if (!types.add(type)) {
                errors.duplicate(at.child("type"), type);
            }
            item(item, type, at, errors);
        }
    }

    private static void type(String type, Path path, Errors errors) {
        List<String> problems = Names.qualified(type);
        errors.invalid(path, type, problems);
        if (problems.isEmpty() && type.indexOf('/') < 0 && !TYPES.contains(type)) {
            errors.invalid(path, type, "must be a standard limit type or fully qualified");
        }
    }

    private static void item(JsonNode item, String type, Path path, Errors errors) {
        boolean ofPod = type.equals("Pod");
        Map<String, Map<String, Quantity>> bounds = new TreeMap<>();
        Set<String> resources = new TreeSet<>();
        for (String field : List.of(MAX, MIN, LIMIT, REQUEST, RATIO)) {
            boolean isDefault = field.equals(LIMIT) || field.equals(REQUEST);
            if (ofPod && isDefault) {
                if (!Fields.entries(item, field).isEmpty()) {
                    errors.forbidden(path.child(field), "may not be specified when `type` is 'Pod'");
                }
                continue;
            }
            bounds.put(field, amounts(item, field, type, path, errors));
            resources.addAll(bounds.get(field).keySet());
        }
        if (type.equals("PersistentVolumeClaim")
                && !Fields.has(item.path(MIN), "storage")
                && !Fields.has(item.path(MAX), "storage")) {
            errors.required(
                    path.child("limits"),
                    "either minimum or maximum storage value is required, but neither was provided");
        }
        for (String resource : resources) {
            new Bounds(resource, bounds, path, errors).check();
        }
    }

    private static Map<String, Quantity> amounts(JsonNode item, String field, String type, Path path, Errors errors) {
        Map<String, Quantity> amounts = new TreeMap<>();
        for (Map.Entry<String, JsonNode> entry : Fields.entries(item, field)) {
            String resource = entry.getKey();
            Path at = path.child(field).key(resource);
            if (type.equals("Pod") || type.equals("Container")) {
                ResourceQuantities.containerResource(resource, at, errors);
            } else {
                QuotaResourceNames.check(resource, at, errors);
            }
            Quantity amount = ResourceQuantities.parse(entry.getValue());
            if (amount == null) {
                errors.invalid(at, Fields.text(entry.getValue()), Quantity.FORMAT_ERROR);
            } else {
                amounts.put(resource, amount);
            }
        }
        return amounts;
    }

    /** Compares the bounds of one resource with each other. */
    private record Bounds(String resource, Map<String, Map<String, Quantity>> all, Path path, Errors errors) {

        private @Nullable Quantity get(String field) {
            return all.getOrDefault(field, Map.of()).get(resource);
        }

        void check() {
            ordered(MIN, MAX, MIN, MIN);
            ordered(MIN, REQUEST, REQUEST, REQUEST);
            ordered(REQUEST, MAX, REQUEST, REQUEST);
            ordered(REQUEST, LIMIT, REQUEST, REQUEST);
            ordered(MIN, LIMIT, LIMIT, MIN);
            ordered(LIMIT, MAX, LIMIT, MAX);
            ratio();
            Quantity limit = get(LIMIT);
            Quantity request = get(REQUEST);
            if (!ResourceQuantities.mayOvercommit(resource)
                    && limit != null
                    && request != null
                    && !limit.equals(request)) {
                refuse(
                        REQUEST,
                        request,
                        "default value " + limit + " must equal to defaultRequest value " + request + " in "
                                + resource);
            }
        }

        /**
         * Refuses a lower bound that is greater than the upper one.
         *
         * @param at the field of the error
         * @param shown the field whose value the error shows, which in Kubernetes may be another one
         */
        private void ordered(String lower, String upper, String at, String shown) {
            Quantity low = get(lower);
            Quantity high = get(upper);
            if (low != null && high != null && low.compareTo(high) > 0) {
                String limit = lower.equals(REQUEST) ? "default limit value " : "default value ";
                refuse(
                        at,
                        shown.equals(lower) ? low : high,
                        name(lower, limit) + low + " is greater than " + name(upper, limit) + high);
            }
        }

        private static String name(String field, String limit) {
            return switch (field) {
                case MIN -> "min value ";
                case MAX -> "max value ";
                case REQUEST -> "default request value ";
                default -> limit;
            };
        }

        private void ratio() {
            Quantity ratio = get(RATIO);
            if (ratio == null) {
                return;
            }
            if (ratio.compareTo(Quantity.of(1)) < 0) {
                refuse(RATIO, ratio, "ratio " + ratio + " is less than 1");
            }
            Quantity min = get(MIN);
            Quantity max = get(MAX);
            if (min != null && max != null) {
                double maxRatio = (double) max.milliValue() / min.milliValue();
                if (ratio.milliValue() / 1000.0 > maxRatio) {
                    refuse(
                            RATIO,
                            ratio,
                            "ratio " + ratio + " is greater than max/min = "
                                    + String.format(Locale.ROOT, "%f", maxRatio));
                }
            }
        }

        private void refuse(String field, Quantity value, String detail) {
            errors.invalid(path.child(field).key(resource), value.toString(), detail);
        }
    }
}
