package dev.troupe.node.plan;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The next steps for a pod.
 *
 * @param wakeAt when to plan again if nothing happens before; null for never
 */
public record Plan(List<PodAction> steps, @Nullable Instant wakeAt) {

    /** Collects steps, except those that are in progress or have to wait after a failure. */
    static final class Draft {
        private final PodWorkerState workerState;
        private final Instant now;
        private final List<PodAction> steps = new ArrayList<>();
        private @Nullable Instant wakeAt;

        Draft(PodWorkerState workerState, Instant now) {
            this.workerState = workerState;
            this.now = now;
        }

        void add(PodAction step) {
            if (workerState.busy(step.key())) {
                return;
            }
            PodWorkerState.Retry retry = workerState.failures().get(step.failureKey());
            if (retry != null && now.isBefore(retry.notBefore())) {
                wake(retry.notBefore());
                return;
            }
            steps.add(step);
        }

        void wake(Instant at) {
            if (wakeAt == null || at.isBefore(wakeAt)) {
                wakeAt = at;
            }
        }

        Plan plan() {
            return new Plan(List.copyOf(steps), wakeAt);
        }
    }
}
