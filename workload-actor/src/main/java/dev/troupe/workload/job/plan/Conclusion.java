package dev.troupe.workload.job.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.Json;
import dev.troupe.api.view.PodView;
import dev.troupe.protocol.time.DurationLimits;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Why a Job ends. It is final as soon as it is in the status; the remaining pods are then deleted.
 *
 * @param reason as in the condition
 * @param recorded whether the status contains it
 */
public record Conclusion(boolean success, String reason, String message, boolean recorded) {

    /** The condition that announces the end. */
    String announcement() {
        return success ? "SuccessCriteriaMet" : "FailureTarget";
    }

    /** The condition of the finished Job. */
    String end() {
        return success ? "Complete" : "Failed";
    }

    /** The conclusion for this state, null while the Job continues. */
    static @Nullable Conclusion of(JobView view, Instant now) {
        JobFacts job = view.job();
        for (boolean success : new boolean[] {true, false}) {
            String type = success ? "SuccessCriteriaMet" : "FailureTarget";
            if (Conditions.isTrue(job.tree(), type)) {
                JsonNode condition = Conditions.find(job.tree(), type);
                return new Conclusion(success, Json.text(condition, "reason"), Json.text(condition, "message"), true);
            }
        }
        Conclusion failure = failure(view, now);
        if (failure != null) {
            return failure;
        }
        String rule = SuccessPolicy.met(view);
        if (!rule.isEmpty()) {
            return new Conclusion(true, "SuccessPolicy", rule, false);
        }
        boolean enough =
                job.completions() == JobFacts.ANY ? view.succeeded() > 0 : view.succeeded() >= job.completions();
        return enough && view.active().isEmpty()
                ? new Conclusion(true, "CompletionsReached", "Reached expected number of succeeded pods", false)
                : null;
    }

    private static @Nullable Conclusion failure(JobView view, Instant now) {
        JobFacts job = view.job();
        FailurePolicy policy = job.failurePolicy();
        for (JobPod pod : view.pods()) {
            if (!policy.rules().isEmpty() && pod.failed(job)) {
                FailurePolicy.Decision decision = policy.decide(pod);
                if (decision.action() == FailurePolicy.Action.FAIL_JOB) {
                    return failed("PodFailurePolicy", decision.message());
                }
            }
        }
        if (view.failed() > job.spec().path("backoffLimit").asInt() || restartedTooOften(view)) {
            return failed("BackoffLimitExceeded", "Job has reached the specified backoff limit");
        }
        Duration left = untilDeadline(job, now);
        if (left != null && !left.isPositive()) {
            return failed("DeadlineExceeded", "Job was active longer than specified deadline");
        }
        int failedIndexes = view.failedIndexes().count();
        JsonNode limit = job.spec().path("maxFailedIndexes");
        if (limit.isNumber() && failedIndexes > limit.asInt()) {
            return failed(
                    "MaxFailedIndexesExceeded", "Job has exceeded the specified maximal number of failed indexes");
        }
        return failedIndexes > 0 && failedIndexes + view.succeeded() >= job.completions()
                ? failed("FailedIndexes", "Job has failed indexes")
                : null;
    }

    private static Conclusion failed(String reason, String message) {
        return new Conclusion(false, reason, message, false);
    }

    /** Containers that restart inside their pod count as well. */
    private static boolean restartedTooOften(JobView view) {
        JsonNode spec = view.job().spec();
        if (!PodView.of(view.job().template()).spec().restartPolicy().equals("OnFailure")) {
            return false;
        }
        int restarts = view.pods().stream()
                .filter(pod -> !pod.summary().finished())
                .mapToInt(JobPod::restarts)
                .sum();
        return restarts >= Math.max(1, spec.path("backoffLimit").asInt());
    }

    /** The time that is left to an active Job, null without a deadline. */
    static @Nullable Duration untilDeadline(JobFacts job, Instant now) {
        JsonNode seconds = job.spec().path("activeDeadlineSeconds");
        Instant start = job.startTime();
        if (!seconds.isNumber() || job.suspended()) {
            return null;
        }
        long limit = DurationLimits.seconds(seconds.asLong());
        return Duration.between(now, (start == null ? now : start).plusSeconds(limit));
    }
}
