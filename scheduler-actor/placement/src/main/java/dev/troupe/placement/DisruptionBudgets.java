package dev.troupe.placement;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.select.LabelSelector;
import dev.troupe.protocol.object.StoredObject;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The PodDisruptionBudgets, which preemption respects if it can. For one thread. */
public final class DisruptionBudgets {
    private final Map<String, Map<String, Budget>> byNamespace = new HashMap<>();

    /**
     * @param allowed how many more pods may be deleted
     * @param disrupted the names of pods whose deletion is already counted
     */
    private record Budget(LabelSelector selector, int allowed, Set<String> disrupted) {}

    /** Adds or replaces a budget. */
    public void put(StoredObject object) {
        JsonNode budget = object.tree();
        JsonNode status = budget.path("status");
        Set<String> disrupted = new HashSet<>();
        status.path("disruptedPods").fieldNames().forEachRemaining(disrupted::add);
        byNamespace
                .computeIfAbsent(object.key().namespace(), missing -> new HashMap<>())
                .put(
                        object.key().name(),
                        new Budget(
                                LabelSelector.of(budget.path("spec").path("selector")),
                                status.path("disruptionsAllowed").asInt(),
                                disrupted));
    }

    public void remove(StoredObject object) {
        Map<String, Budget> others = byNamespace.get(object.key().namespace());
        if (others != null && others.remove(object.key().name()) != null && others.isEmpty()) {
            byNamespace.remove(object.key().namespace());
        }
    }

    /** The uids of the pods that no budget allows to delete, if the pods before them in the list are deleted as well. */
    Set<String> exceededBy(List<PodInfo> pods) {
        if (byNamespace.isEmpty()) {
            return Set.of();
        }
        Map<Budget, Integer> used = new HashMap<>();
        Set<String> exceeding = new HashSet<>();
        for (PodInfo pod : pods) {
            for (Budget budget :
                    byNamespace.getOrDefault(pod.key().namespace(), Map.of()).values()) {
                if (budget.selector().matches(pod.object().header().labels())
                        && !budget.disrupted().contains(pod.key().name())
                        && used.merge(budget, 1, Integer::sum) > budget.allowed()) {
                    exceeding.add(pod.uid());
                }
            }
        }
        return exceeding;
    }
}
