package dev.troupe.api.limits;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.quantity.PodAmounts;
import dev.troupe.api.quantity.Quantity;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Compares the resources of a pod or of a volume claim, with all defaults, with the bounds of a LimitRange. */
public final class LimitRules {
    static final String CONTAINER = "Container";
    private static final String POD = "Pod";
    private static final String CLAIM = "PersistentVolumeClaim";
    private static final String REQUESTS = "requests";
    private static final String LIMITS = "limits";

    private LimitRules() {}

    /** The amounts that one bound applies to. */
    private record Amounts(String type, Map<String, Quantity> requests, Map<String, Quantity> limits) {}

    /** What a pod violates, in Kubernetes' words; empty if it is within the bounds. */
    public static Optional<String> pod(JsonNode limitRange, JsonNode pod) {
        JsonNode spec = pod.path("spec");
        Set<String> violations = new LinkedHashSet<>();
        for (JsonNode item : limitRange.path("spec").path(LIMITS)) {
            switch (Json.text(item, "type")) {
                case CONTAINER -> {
                    for (String list : List.of("containers", "initContainers")) {
                        spec.path(list).forEach(container -> check(item, ofContainer(container), violations));
                    }
                }
                case POD -> check(item, new Amounts(POD, ofPod(spec, REQUESTS), ofPod(spec, LIMITS)), violations);
                default -> {}
            }
        }
        return text(violations);
    }

    /** What a volume claim violates; empty if it is within the bounds. Only its requests count. */
    public static Optional<String> claim(JsonNode limitRange, JsonNode claim) {
        Map<String, Quantity> requests =
                amounts(claim.path("spec").path("resources").path(REQUESTS));
        Set<String> violations = new LinkedHashSet<>();
        for (JsonNode item : limitRange.path("spec").path(LIMITS)) {
            if (Json.text(item, "type").equals(CLAIM)) {
                amounts(item.path("min"))
                        .forEach((resource, bound) ->
                                min(new Amounts(CLAIM, requests, Map.of()), resource, bound, violations));
                amounts(item.path("max")).forEach((resource, bound) -> {
                    String rule = "maximum " + resource + " usage per " + CLAIM + " is " + bound;
                    Quantity request = requests.get(resource);
                    if (request == null) {
                        violations.add(rule + ".  No request is specified");
                    } else if (request.compareTo(bound) > 0) {
                        violations.add(rule + ", but request is " + request);
                    }
                });
            }
        }
        return text(violations);
    }

    private static Optional<String> text(Set<String> violations) {
        if (violations.isEmpty()) {
            return Optional.empty();
        }
        String all = String.join(", ", violations);
        return Optional.of(violations.size() == 1 ? all : "[" + all + "]");
    }

    private static void check(JsonNode item, Amounts actual, Set<String> violations) {
        amounts(item.path("min")).forEach((resource, bound) -> min(actual, resource, bound, violations));
        amounts(item.path("max")).forEach((resource, bound) -> max(actual, resource, bound, violations));
        amounts(item.path("maxLimitRequestRatio"))
                .forEach((resource, bound) -> ratio(actual, resource, bound, violations));
    }

    private static void min(Amounts actual, String resource, Quantity bound, Set<String> violations) {
        String rule = "minimum " + resource + " usage per " + actual.type() + " is " + bound;
        Quantity request = actual.requests().get(resource);
        Quantity limit = actual.limits().get(resource);
        if (request == null) {
            violations.add(rule + ".  No request is specified");
        } else if (request.compareTo(bound) < 0) {
            violations.add(rule + ", but request is " + request);
        } else if (limit != null && limit.compareTo(bound) < 0) {
            violations.add(rule + ", but limit is " + limit);
        }
    }

    private static void max(Amounts actual, String resource, Quantity bound, Set<String> violations) {
        String rule = "maximum " + resource + " usage per " + actual.type() + " is " + bound;
        Quantity request = actual.requests().get(resource);
        Quantity limit = actual.limits().get(resource);
        if (limit == null) {
            violations.add(rule + ".  No limit is specified");
        } else if (limit.compareTo(bound) > 0) {
            violations.add(rule + ", but limit is " + limit);
        } else if (request != null && request.compareTo(bound) > 0) {
            violations.add(rule + ", but request is " + request);
        }
    }

    private static void ratio(Amounts actual, String resource, Quantity bound, Set<String> violations) {
        String rule = resource + " max limit to request ratio per " + actual.type() + " is " + bound + ", but ";
        Quantity request = actual.requests().get(resource);
        Quantity limit = actual.limits().get(resource);
        if (request == null || request.isZero()) {
            violations.add(rule + "no request is specified or request is 0");
        } else if (limit == null || limit.isZero()) {
            violations.add(rule + "no limit is specified or limit is 0");
        } else {
            double ratio = (double) limit.milliValue() / request.milliValue();
            if (ratio * 1000 > bound.milliValue()) {
                violations.add(rule + "provided ratio is " + String.format(Locale.ROOT, "%f", ratio));
            }
        }
    }

    private static Amounts ofContainer(JsonNode container) {
        JsonNode resources = container.path("resources");
        return new Amounts(CONTAINER, amounts(resources.path(REQUESTS)), amounts(resources.path(LIMITS)));
    }

    /** The resources of the pod itself replace the sums of its containers. */
    private static Map<String, Quantity> ofPod(JsonNode spec, String side) {
        Map<String, Quantity> sums = PodAmounts.sum(spec, side);
        sums.putAll(amounts(spec.path("resources").path(side)));
        return sums;
    }

    private static Map<String, Quantity> amounts(JsonNode list) {
        Map<String, Quantity> amounts = new TreeMap<>();
        for (Map.Entry<String, JsonNode> entry : list.properties()) {
            Quantity amount = Quantity.parseOrNull(entry.getValue().asText());
            if (amount != null) {
                amounts.put(entry.getKey(), amount);
            }
        }
        return amounts;
    }
}
