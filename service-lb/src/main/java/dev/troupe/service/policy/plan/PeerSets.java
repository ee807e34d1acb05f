package dev.troupe.service.policy.plan;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The sets of addresses that rules compare with: one for each selector in the table, however many rules use it. A pod
 * that is created or deleted is compared with the selectors for its namespace, and not with other pods.
 */
final class PeerSets {
    private final PolicyTable table;
    private final PolicyPodIndex pods;
    private final Map<PeerSelector, ReferenceCountedSet> sets = new HashMap<>();

    /** The same sets by their only namespace; under "" those that select by labels. */
    private final Map<String, Map<PeerSelector, ReferenceCountedSet>> byNamespace = new HashMap<>();

    PeerSets(PolicyTable table, PolicyPodIndex pods) {
        this.table = table;
        this.pods = pods;
    }

    static String name(PeerSelector selector) {
        return NftablesNames.of("pods", selector.toString());
    }

    /** A rule needs the set of this selector, which is created if it is missing. */
    void acquire(PeerSelector selector) {
        ReferenceCountedSet set = sets.get(selector);
        if (set == null) {
            set = new ReferenceCountedSet(table, name(selector), PolicyTable.Kind.ADDRESSES);
            sets.put(selector, set);
            byNamespace
                    .computeIfAbsent(selector.namespace(), name -> new LinkedHashMap<>())
                    .put(selector, set);
            fill(selector, set);
        }
        set.use();
    }

    private void fill(PeerSelector selector, ReferenceCountedSet set) {
        for (String namespace : selector.namespace().isEmpty() ? pods.inhabited() : List.of(selector.namespace())) {
            if (selector.matchesNamespace(namespace, pods.labels(namespace))) {
                for (PolicyPod pod : pods.in(namespace)) {
                    if (isMember(selector, pod)) {
                        set.add(table.address(pod));
                    }
                }
            }
        }
    }

    /** A rule does not need it any more. */
    void release(PeerSelector selector) {
        ReferenceCountedSet set = sets.get(selector);
        if (set != null && set.release()) {
            sets.remove(selector);
            byNamespace.computeIfPresent(selector.namespace(), (name, all) -> {
                all.remove(selector);
                return all.isEmpty() ? null : all;
            });
        }
    }

    /** A pod has changed; null where it did not exist, or does not any more. */
    void changed(@Nullable PolicyPod before, @Nullable PolicyPod after) {
        PolicyPod any = after == null ? before : after;
        if (any == null) {
            return;
        }
        String namespace = any.key().namespace();
        Map<String, String> labels = pods.labels(namespace);
        for (String about : List.of(namespace, "")) {
            byNamespace.getOrDefault(about, Map.of()).forEach((selector, set) -> {
                if (selector.matchesNamespace(namespace, labels)) {
                    // Add first, then remove: an address that stays is not touched.
                    if (after != null && isMember(selector, after)) {
                        set.add(table.address(after));
                    }
                    if (before != null && isMember(selector, before)) {
                        set.remove(table.address(before));
                    }
                }
            });
        }
    }

    /** The labels of a namespace have changed. */
    void relabelled(String namespace, Map<String, String> before, Map<String, String> after) {
        byNamespace.getOrDefault("", Map.of()).forEach((selector, set) -> {
            boolean was = selector.matchesNamespace(namespace, before);
            boolean is = selector.matchesNamespace(namespace, after);
            if (was != is) {
                for (PolicyPod pod : pods.in(namespace)) {
                    if (isMember(selector, pod)) {
                        if (is) {
                            set.add(table.address(pod));
                        } else {
                            set.remove(table.address(pod));
                        }
                    }
                }
            }
        });
    }

    private static boolean isMember(PeerSelector selector, PolicyPod pod) {
        return selector.pods().matches(pod.labels());
    }
}
