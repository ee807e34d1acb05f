package dev.troupe.workload.job.plan;

import dev.troupe.api.view.ConditionView;
import dev.troupe.api.view.ContainerStatusView;
import dev.troupe.api.view.PodView;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds out when a pod ended, which its status does not state directly. */
final class PodEnd {
    private PodEnd() {}

    /**
     * The end of its last container; else when it stopped being ready; else when its deletion was requested.
     *
     * @param otherwise the result if nothing of this is known
     */
    static Instant of(PodView pod, Instant otherwise) {
        Instant end = lastContainer(pod.status().containerStatuses());
        ConditionView ready = pod.status().condition("Ready");
        if (end == null && ready.isFalse()) {
            end = ready.lastTransitionTime();
        }
        if (end == null) {
            Instant deletion = pod.metadata().deletionTimestamp();
            end = deletion == null ? null : deletion.minusSeconds(pod.metadata().deletionGracePeriodSeconds());
        }
        return end == null ? otherwise : end;
    }

    private static @Nullable Instant lastContainer(List<ContainerStatusView> containers) {
        Instant last = null;
        for (ContainerStatusView container : containers) {
            Instant end = container.finishedAt();
            if (end == null) {
                return null;
            }
            last = last == null || end.isAfter(last) ? end : last;
        }
        return last;
    }
}
