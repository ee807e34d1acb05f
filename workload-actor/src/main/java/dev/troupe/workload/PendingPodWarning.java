package dev.troupe.workload;

import dev.troupe.protocol.controller.EventRecorder;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.workload.plan.PendingPodLimit;
import dev.troupe.workload.plan.PodSummary;
import java.util.stream.Stream;

/** Warns when a workload reaches its {@link PendingPodLimit}. For the controller of one workload. */
public final class PendingPodWarning {
    private final EventRecorder events;
    private final String component;
    private boolean wasFull;

    public PendingPodWarning(EventRecorder events, String component) {
        this.events = events;
        this.component = component;
    }

    /** @param pods those of the workload */
    public void check(StoredObject workload, Stream<PodSummary> pods) {
        boolean isFull = PendingPodLimit.room(workload, pods) == 0;
        if (isFull && !wasFull) {
            String message = "Further pods are created when pending ones have started";
            events.record(workload, "", "Warning", "TooManyPendingPods", message, component);
        }
        wasFull = isFull;
    }
}
