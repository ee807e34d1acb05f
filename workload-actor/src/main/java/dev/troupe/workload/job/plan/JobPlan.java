package dev.troupe.workload.job.plan;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * One round of a Job: first its pods change, then the status is written, and last the counted pods lose their
 * finalizer.
 *
 * @param again when to reconcile again without a change, null for never
 */
public record JobPlan(
        JobView view,
        @Nullable Conclusion conclusion,
        PodChanges changes,
        @Nullable Duration again) {

    /** @param pods the pods that the Job controls, without the {@linkplain JobPod#settled settled} ones */
    public static JobPlan decide(JobFacts job, Collection<JobPod> pods, RetryDelay delay, Instant now) {
        JobView view = JobView.of(job, pods);
        Conclusion conclusion = Conclusion.of(view, now);
        PodChanges changes = PodChanges.of(view, conclusion, delay, now);
        Duration deadline = conclusion == null ? Conclusion.untilDeadline(job, now) : null;
        Duration retry = changes.retryAfter();
        Duration again = deadline == null || (retry != null && retry.compareTo(deadline) < 0) ? retry : deadline;
        return new JobPlan(view, conclusion, changes, again);
    }

    /** The status after the changes of the pods. */
    public StatusPlan status(StatusPlan.Changed changed, Instant now) {
        return StatusPlan.of(view, conclusion, changed, now);
    }

    /**
     * How long a status may wait that only contains another number of ready pods: a second after the last one became
     * ready. The status of short pods is then written less often.
     */
    public @Nullable Duration untilReadinessIsShown(Instant now) {
        Instant last = Instant.EPOCH;
        for (JobPod pod : view.active()) {
            Instant since = pod.summary().readySince();
            last = since != null && since.isAfter(last) ? since : last;
        }
        Duration left = Duration.between(now, last.plusSeconds(1));
        return left.isPositive() ? left : null;
    }
}
