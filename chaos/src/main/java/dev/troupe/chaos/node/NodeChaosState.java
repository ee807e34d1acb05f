package dev.troupe.chaos.node;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.List;

/**
 * The state of fault injection on a node, as the node reports it.
 *
 * @param enabled whether its administrator allows them
 * @param longestMillis how long one may last
 * @param broken whether a fault of the whole node has not ended yet
 * @param failure why the last such fault has not happened; empty if it has
 * @param faults the names of those that it knows
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record NodeChaosState(boolean enabled, long longestMillis, boolean broken, String failure, List<String> faults) {
    public NodeChaosState {
        faults = List.copyOf(faults);
    }
}
