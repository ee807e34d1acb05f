package dev.troupe.service.policy.plan;

import dev.troupe.service.policy.plan.PolicyPod.NamedPort;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The sets with the addresses and numbers of named ports: one for each name that a rule in the table has. */
final class PortSets {
    private final PolicyTable table;
    private final PolicyPodIndex pods;
    private final Map<PortMatch.Named, ReferenceCountedSet> sets = new HashMap<>();

    PortSets(PolicyTable table, PolicyPodIndex pods) {
        this.table = table;
        this.pods = pods;
    }

    static String name(PortMatch.Named port) {
        return NftablesNames.of("ports", port.protocol() + "/" + port.name());
    }

    /** A rule needs the set of this name, which is created if it is missing. */
    void acquire(PortMatch.Named port) {
        ReferenceCountedSet set = sets.get(port);
        if (set == null) {
            set = new ReferenceCountedSet(table, name(port), PolicyTable.Kind.PORTS);
            sets.put(port, set);
            for (String namespace : pods.inhabited()) {
                for (PolicyPod pod : pods.in(namespace)) {
                    for (NamedPort named : pod.ports()) {
                        if (isMeant(port, named)) {
                            set.add(element(pod, named));
                        }
                    }
                }
            }
        }
        set.use();
    }

    /** A rule does not need it any more. */
    void release(PortMatch.Named port) {
        ReferenceCountedSet set = sets.get(port);
        if (set != null && set.release()) {
            sets.remove(port);
        }
    }

    /** A pod has changed; null where it did not exist, or does not any more. */
    void changed(@Nullable PolicyPod before, @Nullable PolicyPod after) {
        if (sets.isEmpty()) {
            return;
        }
        // Add first, then remove: what stays is not touched.
        each(after, ReferenceCountedSet::add);
        each(before, ReferenceCountedSet::remove);
    }

    private void each(@Nullable PolicyPod pod, BiConsumer<ReferenceCountedSet, String> change) {
        if (pod == null) {
            return;
        }
        for (NamedPort named : pod.ports()) {
            ReferenceCountedSet set = sets.get(new PortMatch.Named(named.protocol(), named.name()));
            if (set != null) {
                change.accept(set, element(pod, named));
            }
        }
    }

    private static boolean isMeant(PortMatch.Named port, NamedPort named) {
        return named.name().equals(port.name()) && named.protocol().equals(port.protocol());
    }

    private String element(PolicyPod pod, NamedPort named) {
        return table.address(pod) + " . " + named.protocol() + " . " + named.number();
    }
}
