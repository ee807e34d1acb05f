package dev.troupe.workload.statefulset.plan;

import dev.troupe.protocol.journal.Cause;
import dev.troupe.protocol.journal.Reason;
import dev.troupe.workload.plan.PodSummary;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Why a StatefulSet creates or deletes the pod with an ordinal. */
public final class StatefulCauses {
    /** Why ordinals belong to the set. Each entry applies from its ordinal up to that of the next entry. */
    private final NavigableMap<Integer, Cause> included = new TreeMap<>();
    /** The end of the last pod with each ordinal. */
    private final Map<Integer, Cause> ended = new HashMap<>();

    private @Nullable Ordinals last;

    private record Ordinals(int start, int replicas) {}

    /**
     * Records the change of a pod.
     *
     * @param before null if the pod is new to the set
     * @param after null if it is gone
     */
    public void changed(@Nullable StatefulPod before, @Nullable StatefulPod after, long revision) {
        if (after != null && after.pod().active()) {
            ended.remove(after.ordinal());
        } else if (before != null && (before.pod().active() || !ended.containsKey(before.ordinal()))) {
            ended.put(before.ordinal(), Reason.REPLACES.at(revision));
        }
    }

    /** Records the set's desired ordinals. */
    public void planned(StatefulSetFacts set) {
        Cause more = Reason.MORE.at(set.object());
        if (last == null) {
            // A controller that starts beside an older set has not seen why a pod is missing.
            included.put(0, set.status().path("observedGeneration").asLong() == 0 ? more : Cause.UNKNOWN);
        } else if (set.start() != last.start()) {
            included.clear();
            included.put(0, more);
        } else if (set.replicas() > last.replicas()) {
            int first = set.start() + last.replicas();
            included.tailMap(first).clear();
            included.put(first, more);
        }
        ended.keySet().removeIf(ordinal -> !set.includes(ordinal));
        last = new Ordinals(set.start(), set.replicas());
    }

    /** The cause of an action; null for those that only repair labels and owners. */
    public @Nullable Cause of(StatefulSetFacts set, StatefulSetPlan plan, StatefulAction action) {
        return switch (action) {
            case StatefulAction.Create create -> ofCreation(create.ordinal());
            case StatefulAction.Delete(PodSummary pod) -> ofDeletion(set, plan, pod);
            case StatefulAction.Abandon _ -> Reason.TEMPLATE.at(set.object());
            case StatefulAction.Adopt _,
                    StatefulAction.Release _,
                    StatefulAction.Identify _,
                    StatefulAction.Claim _,
                    StatefulAction.Own _ -> null;
        };
    }

    private Cause ofCreation(int ordinal) {
        Map.Entry<Integer, Cause> range = included.floorEntry(ordinal);
        return ended.getOrDefault(ordinal, range == null ? Cause.UNKNOWN : range.getValue());
    }

    private Cause ofDeletion(StatefulSetFacts set, StatefulSetPlan plan, PodSummary pod) {
        int ordinal = plan.pods().stream()
                .filter(each -> each.pod().key().equals(pod.key()))
                .mapToInt(StatefulPod::ordinal)
                .findFirst()
                .orElseThrow();
        if (!set.includes(ordinal)) {
            return Reason.FEWER.at(set.object());
        }
        return pod.finished() ? Reason.ENDED.at(0) : Reason.TEMPLATE.at(set.object());
    }
}
