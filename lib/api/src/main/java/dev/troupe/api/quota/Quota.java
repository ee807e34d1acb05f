package dev.troupe.api.quota;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.Resources;
import dev.troupe.api.quantity.PodAmounts;
import dev.troupe.api.quantity.Quantity;
import dev.troupe.api.view.ContainerView;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.api.view.PodView;
import dev.troupe.api.view.ResourceListView;
import dev.troupe.api.view.ResourceRequirementsView;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A ResourceQuota as its spec describes it.
 *
 * @param hard the allowed amounts
 */
public record Quota(String name, Map<String, Quantity> hard, JsonNode spec) {
    /** Resources that every container must specify if a quota limits them. */
    private static final Set<String> REQUIRED =
            Set.of("cpu", "memory", "requests.cpu", "requests.memory", "limits.cpu", "limits.memory");

    public static Quota of(JsonNode object) {
        JsonNode spec = object.path("spec");
        return new Quota(ObjectMetaView.of(object).name(), PodAmounts.parse(spec.path("hard")), spec);
    }

    /** Whether the quota limits anything that objects of this resource use. */
    public boolean concerns(String resource) {
        return hard.keySet().stream().anyMatch(name -> isOf(resource, name));
    }

    /** Whether a change of a pod's deadline can move it into or out of the quota. */
    public boolean dependsOnDeadline() {
        return Stream.concat(
                        Json.texts(spec.path("scopes")).stream(),
                        spec.path("scopeSelector")
                                .path("matchExpressions")
                                .valueStream()
                                .map(expression -> Json.text(expression, "scopeName")))
                .anyMatch(scope -> scope.equals("Terminating") || scope.equals("NotTerminating"));
    }

    private static boolean isOf(String resource, String name) {
        if (name.startsWith("count/")) {
            return name.equals("count/" + resource);
        }
        return switch (resource) {
            case Resources.PODS ->
                name.equals(Resources.PODS)
                        || REQUIRED.contains(name)
                        || name.endsWith("ephemeral-storage")
                        || name.startsWith("hugepages-")
                        || (name.startsWith("requests.") && !name.equals("requests.storage"));
            case Resources.SERVICES -> name.equals(Resources.SERVICES) || name.startsWith("services.");
            case Resources.PERSISTENT_VOLUME_CLAIMS ->
                name.equals(Resources.PERSISTENT_VOLUME_CLAIMS)
                        || name.equals("requests.storage")
                        || name.contains(Usage.CLASS);
            case Resources.RESOURCE_CLAIMS ->
                name.endsWith(DeviceUsage.CLASS) || (name.startsWith("requests.") && name.indexOf('/') >= 0);
            default -> name.equals(resource);
        };
    }

    /** What the object uses of the limited resources; empty if the quota does not count it. */
    public Map<String, Quantity> share(String resource, JsonNode object, DeviceUsage.Related related, Instant now) {
        if (!concerns(resource) || !Scopes.match(spec, resource, object)) {
            return Map.of();
        }
        Map<String, Quantity> share = new TreeMap<>();
        Usage.of(resource, object, related, now).forEach((name, amount) -> {
            if (hard.containsKey(name) && !amount.isZero()) {
                share.put(name, amount);
            }
        });
        return share;
    }

    /**
     * What the containers of a pod must specify but do not, as in Kubernetes' message: {@code limits.cpu for: web}.
     * Empty if nothing is missing, or if the quota does not count the object.
     */
    public String missing(String resource, JsonNode pod) {
        if (!resource.equals(Resources.PODS)
                || !concerns(resource)
                || !PodView.of(pod).spec().resources().isEmpty()
                || !Scopes.match(spec, resource, pod)) {
            return "";
        }
        Map<String, Set<String>> missing = new TreeMap<>();
        for (ContainerView container : PodView.of(pod).spec().allContainers()) {
            for (String name : hard.keySet()) {
                if (REQUIRED.contains(name) && !specifies(container.resources(), name)) {
                    missing.computeIfAbsent(name, none -> new TreeSet<>()).add(container.name());
                }
            }
        }
        return String.join(
                "; ",
                missing.entrySet().stream()
                        .map(entry -> entry.getKey() + " for: " + String.join(",", entry.getValue()))
                        .toList());
    }

    private static boolean specifies(ResourceRequirementsView resources, String name) {
        int dot = name.indexOf('.');
        ResourceListView side = name.startsWith("limits.") ? resources.limits() : resources.requests();
        return side.has(name.substring(dot + 1));
    }

    /** Amounts as in Kubernetes' messages: {@code pods=1,requests.cpu=500m}. */
    public static String text(Map<String, Quantity> amounts) {
        return String.join(
                ",",
                new TreeMap<>(amounts)
                        .entrySet().stream()
                                .map(entry -> entry.getKey() + "=" + entry.getValue())
                                .toList());
    }
}
