package dev.troupe.placement;

import dev.troupe.api.select.LabelSelector;
import dev.troupe.api.view.TopologySpreadConstraintView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A topology spread constraint: how evenly to spread pods over the values of a node label.
 *
 * @param maxSkew how many more pods one value may have than the value with the fewest
 * @param required whether it is a requirement ({@code DoNotSchedule}) or a preference
 * @param selector selects the counted pods of the namespace; null for none
 * @param sameLabels labels whose values must be equal for the counted pods and this pod
 * @param minDomains with fewer values than this, the minimum counts as 0
 * @param honorAffinity whether to ignore nodes that the pod's node affinity excludes
 * @param honorTaints whether to ignore nodes with taints that the pod does not tolerate
 */
public record SpreadConstraint(
        String topologyKey,
        int maxSkew,
        boolean required,
        @Nullable LabelSelector selector,
        Map<String, String> sameLabels,
        int minDomains,
        boolean honorAffinity,
        boolean honorTaints) {

    static List<SpreadConstraint> of(List<TopologySpreadConstraintView> constraints, Map<String, String> podLabels) {
        List<SpreadConstraint> list = new ArrayList<>();
        for (TopologySpreadConstraintView constraint : constraints) {
            Map<String, String> same = new HashMap<>();
            for (String key : constraint.matchLabelKeys()) {
                String value = podLabels.get(key);
                if (value != null) {
                    same.put(key, value);
                }
            }

            list.add(new SpreadConstraint(
                    constraint.topologyKey(),
                    constraint.maxSkew(),
                    !constraint.whenUnsatisfiable().equals("ScheduleAnyway"),
                    constraint.labelSelector(),
                    Map.copyOf(same),
                    constraint.minDomains(),
                    !constraint.nodeAffinityPolicy().equals("Ignore"),
                    constraint.nodeTaintsPolicy().equals("Honor")));
        }
        return List.copyOf(list);
    }

    /** Whether it counts a pod with these labels. */
    public boolean counts(Map<String, String> labels) {
        return selector != null && selector.matches(labels) && labels.entrySet().containsAll(sameLabels.entrySet());
    }
}
