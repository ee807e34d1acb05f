package dev.troupe.node.plan;

import java.time.Duration;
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
        /** Longer than any pause between two steps. Tokens and certificates expire also if the clock is set back. */
        private static final Duration LONGEST_WAIT = Duration.ofMinutes(2);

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
            if (retry != null && isWaiting(retry)) {
                wake(retry.notBefore());
                return;
            }
            steps.add(step);
        }

        private boolean isWaiting(PodWorkerState.Retry retry) {
            boolean hasClockGoneBack = retry.notBefore().isAfter(now.plus(LONGEST_WAIT));
            return now.isBefore(retry.notBefore()) && !hasClockGoneBack;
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
