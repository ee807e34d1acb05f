package dev.troupe.api.quota;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.Resources;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The scopes of a quota: which pods or volume claims it counts. Other objects are in no scope. */
final class Scopes {
    private static final List<String> COMPUTE = List.of("cpu", "memory");

    private Scopes() {}

    /** Whether the object is in all scopes of the quota; a quota without scopes counts everything. */
    static boolean match(JsonNode spec, String resource, JsonNode object) {
        for (JsonNode scope : spec.path("scopes")) {
            if (!matches(scope.asText(), "Exists", List.of(), resource, object)) {
                return false;
            }
        }
        for (JsonNode expression : spec.path("scopeSelector").path("matchExpressions")) {
            if (!matches(
                    Json.text(expression, "scopeName"),
                    Json.text(expression, "operator"),
                    Json.texts(expression.path("values")),
                    resource,
                    object)) {
                return false;
            }
        }
        return true;
    }

    private static boolean matches(
            String scope, String operator, List<String> values, String resource, JsonNode object) {
        JsonNode spec = object.path("spec");
        if (resource.equals(Resources.PERSISTENT_VOLUME_CLAIMS)) {
            return scope.equals("VolumeAttributesClass") && selects(operator, values, attributeClasses(object));
        }
        if (!resource.equals(Resources.PODS)) {
            return false;
        }
        return switch (scope) {
            case "Terminating" -> hasDeadline(spec);
            case "NotTerminating" -> !hasDeadline(spec);
            case "BestEffort" -> isBestEffort(spec);
            case "NotBestEffort" -> !isBestEffort(spec);
            case "PriorityClass" -> selects(operator, values, names(Json.text(spec, "priorityClassName")));
            case "CrossNamespacePodAffinity" -> looksElsewhere(spec.path("affinity"));
            default -> false;
        };
    }

    private static boolean selects(String operator, List<String> values, Set<String> present) {
        return switch (operator) {
            case "Exists" -> !present.isEmpty();
            case "DoesNotExist" -> present.isEmpty();
            case "In" -> present.stream().anyMatch(values::contains);
            case "NotIn" -> present.isEmpty() || present.stream().anyMatch(name -> !values.contains(name));
            default -> false;
        };
    }

    private static Set<String> names(String... names) {
        return Set.copyOf(Stream.of(names).filter(name -> !name.isEmpty()).toList());
    }

    private static Set<String> attributeClasses(JsonNode claim) {
        return names(
                Json.text(claim.path("spec"), "volumeAttributesClassName"),
                Json.text(claim.path("status"), "currentVolumeAttributesClassName"),
                Json.text(claim.path("status").path("modifyVolumeStatus"), "targetVolumeAttributesClassName"));
    }

    static boolean hasDeadline(JsonNode spec) {
        return spec.path("activeDeadlineSeconds").asLong(-1) >= 0;
    }

    /** Whether no container, nor the pod itself, has requests or limits of CPU or memory. */
    private static boolean isBestEffort(JsonNode spec) {
        return Stream.of(
                        Stream.of(spec),
                        spec.path("containers").valueStream(),
                        spec.path("initContainers").valueStream())
                .flatMap(parts -> parts)
                .map(part -> part.path("resources"))
                .flatMap(resources -> Stream.of(resources.path("requests"), resources.path("limits")))
                .map(PodUsage::parse)
                .noneMatch(amounts -> COMPUTE.stream()
                        .anyMatch(resource -> amounts.containsKey(resource)
                                && amounts.get(resource).signum() > 0));
    }

    private static boolean looksElsewhere(JsonNode affinity) {
        return Stream.of(affinity.path("podAffinity"), affinity.path("podAntiAffinity"))
                .flatMap(rules -> Stream.concat(
                        rules.path("requiredDuringSchedulingIgnoredDuringExecution")
                                .valueStream(),
                        rules.path("preferredDuringSchedulingIgnoredDuringExecution")
                                .valueStream()
                                .map(weighted -> weighted.path("podAffinityTerm"))))
                .anyMatch(term -> !term.path("namespaces").isEmpty() || term.hasNonNull("namespaceSelector"));
    }
}
