package dev.troupe.workload.autoscaling.plan;

import dev.troupe.api.view.ObjectMetaView;
import java.util.List;

/**
 * Who has set the present number of a workload's replicas. The workload's field managers say that, and change in the same
 * write as the number. So the answer survives a failover before the autoscaler has written its status.
 */
public enum LastScaler {
    AUTOSCALER,
    SOMEBODY_ELSE,
    /** The managers were cleared, or old ones were merged. Then only the condition {@code ScaledToZero} can tell. */
    UNKNOWN;

    public static LastScaler of(List<String> managers) {
        if (managers.contains(ObjectMetaView.AUTOSCALER_MANAGER)) {
            return AUTOSCALER;
        }
        return managers.isEmpty() || managers.contains("ancient-changes") ? UNKNOWN : SOMEBODY_ELSE;
    }
}
