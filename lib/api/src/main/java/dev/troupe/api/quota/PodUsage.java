package dev.troupe.api.quota;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.Resources;
import dev.troupe.api.Timestamps;
import dev.troupe.api.quantity.PodAmounts;
import dev.troupe.api.quantity.Quantity;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The resources of a pod. Only {@code count/pods} counts pods that have ended, and pods whose deletion takes longer
 * than their grace period because their node is lost.
 */
public final class PodUsage {
    private static final String REQUESTS = "requests";
    private static final String LIMITS = "limits";
    private static final String HUGE_PAGES = "hugepages-";
    private static final List<String> COMPUTE = List.of("cpu", "memory", "ephemeral-storage");

    private PodUsage() {}

    static void add(JsonNode pod, Map<String, Quantity> used, Instant now) {
        Instant end = freeAt(pod);
        if (isOver(pod) || (end != null && now.isAfter(end))) {
            return;
        }
        used.put(Resources.PODS, Quantity.of(1));
        amounts(pod, REQUESTS).forEach((resource, amount) -> {
            if (COMPUTE.contains(resource) || resource.startsWith(HUGE_PAGES)) {
                used.put(resource, amount);
                used.put("requests." + resource, amount);
            } else if (resource.indexOf('/') >= 0) {
                used.put("requests." + resource, amount);
            }
        });
        amounts(pod, LIMITS).forEach((resource, amount) -> {
            if (COMPUTE.contains(resource)) {
                used.put("limits." + resource, amount);
            }
        });
    }

    private static boolean isOver(JsonNode pod) {
        String phase = Json.text(pod.path("status"), "phase");
        return phase.equals("Succeeded") || phase.equals("Failed");
    }

    /** When a terminating pod stops counting, even if it still exists; null if it is not terminating. */
    public static @Nullable Instant freeAt(JsonNode pod) {
        JsonNode metadata = pod.path("metadata");
        Instant deleted = Timestamps.parse(Json.text(metadata, "deletionTimestamp"));
        return deleted == null
                ? null
                : deleted.plusSeconds(
                        metadata.path("deletionGracePeriodSeconds").asLong());
    }

    /** The sum of the containers or the pod's own amounts, and the overhead. */
    private static Map<String, Quantity> amounts(JsonNode pod, String side) {
        JsonNode spec = pod.path("spec");
        Map<String, Quantity> sums = PodAmounts.sum(actual(spec, pod.path("status"), side), side);
        sums.putAll(parse(spec.path("resources").path(side)));
        parse(spec.path("overhead")).forEach((resource, amount) -> {
            if (side.equals(REQUESTS) || sums.containsKey(resource)) {
                sums.merge(resource, amount, Quantity::add);
            }
        });
        return sums;
    }

    /** The spec, with the larger one of desired and present amounts for containers that are being resized. */
    private static JsonNode actual(JsonNode spec, JsonNode status, String side) {
        if (!(spec instanceof ObjectNode own)) {
            return spec;
        }
        ObjectNode copy = null;
        for (String kind : List.of("container", "initContainer")) {
            for (JsonNode present : status.path(kind + "Statuses")) {
                Map<String, Quantity> amounts = parse(present.path("resources").path(side));
                if (side.equals(REQUESTS)) {
                    parse(present.path("allocatedResources"))
                            .forEach((resource, amount) -> amounts.merge(resource, amount, PodUsage::larger));
                }
                if (!amounts.isEmpty()) {
                    copy = copy == null ? own.deepCopy() : copy;
                    raise(copy.path(kind + "s"), Json.text(present, "name"), side, amounts);
                }
            }
        }
        return copy == null ? spec : copy;
    }

    private static void raise(JsonNode containers, String name, String side, Map<String, Quantity> amounts) {
        for (JsonNode container : containers) {
            if (Json.text(container, "name").equals(name)
                    && container.path("resources").path(side) instanceof ObjectNode desired) {
                parse(desired).forEach((resource, amount) -> {
                    Quantity present = amounts.get(resource);
                    if (present != null && present.compareTo(amount) > 0) {
                        desired.put(resource, present.toString());
                    }
                });
            }
        }
    }

    private static Quantity larger(Quantity one, Quantity other) {
        return one.compareTo(other) >= 0 ? one : other;
    }

    static Map<String, Quantity> parse(JsonNode list) {
        Map<String, Quantity> amounts = new TreeMap<>();
        list.properties().forEach(entry -> {
            Quantity amount = Quantity.parseOrNull(entry.getValue().asText());
            if (amount != null) {
                amounts.put(entry.getKey(), amount);
            }
        });
        return amounts;
    }
}
