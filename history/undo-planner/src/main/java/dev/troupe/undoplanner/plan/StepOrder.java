package dev.troupe.undoplanner.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.Kinds;
import dev.troupe.api.ResourceKey;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The order of an undo's writes: owners before what they own, what others need before workloads, and what can refuse writes after
 * them. Deletions come last, in the opposite order.
 */
final class StepOrder {
    private static final int WORKLOADS_AND_OTHERS = 1000;
    private static final int ADMISSION = 2000;

    private StepOrder() {}

    static List<Step> sorted(List<Step> steps) {
        Map<String, Step> byName = new HashMap<>();
        steps.forEach(step -> byName.put(
                name(step.base().object(), step.key().namespace(), step.key().name()), step));
        Map<ResourceKey, Integer> depths = new HashMap<>();
        Comparator<Step> order = Comparator.<Step>comparingInt(step -> depth(step, byName, depths))
                .thenComparingInt(StepOrder::rank)
                .thenComparing(Step::key);
        return Stream.concat(
                        steps.stream()
                                .filter(step -> step.action() != Action.DELETE)
                                .sorted(order),
                        steps.stream()
                                .filter(step -> step.action() == Action.DELETE)
                                .sorted(order.reversed()))
                .toList();
    }

    private static String name(JsonNode typed, String namespace, String name) {
        return Json.text(typed, "kind") + '/' + namespace + '/' + name;
    }

    private static int depth(Step step, Map<String, Step> byName, Map<ResourceKey, Integer> depths) {
        Integer known = depths.putIfAbsent(step.key(), 0); // which also ends a circle of owners
        if (known != null) {
            return known;
        }
        int depth = 0;
        JsonNode object = step.action() == Action.DELETE ? step.base().object() : step.wanted();
        for (JsonNode reference : object.at("/metadata/ownerReferences")) {
            for (String namespace : List.of(step.key().namespace(), "")) {
                Step owner = byName.get(name(reference, namespace, Json.text(reference, "name")));
                depth = owner == null ? depth : Math.max(depth, depth(owner, byName, depths) + 1);
            }
        }
        depths.put(step.key(), depth);
        return depth;
    }

    private static int rank(Step step) {
        KindDefinition kind = Kinds.builtIn().find(step.key().resource());
        if (kind != null && kind.group().equals("admissionregistration.k8s.io")) {
            return ADMISSION;
        }
        return kind == null || kind.creationRank() == 0 ? WORKLOADS_AND_OTHERS : kind.creationRank();
    }
}
