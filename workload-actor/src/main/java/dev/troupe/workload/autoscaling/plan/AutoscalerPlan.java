package dev.troupe.workload.autoscaling.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What an autoscaler does in one round.
 *
 * @param status the new status, equal to the present one if nothing has changed
 * @param change the new number of replicas; null to keep it. Its result belongs into the status: {@link #done} and
 *     {@link #refused}
 * @param history for the next round
 */
public record AutoscalerPlan(
        ObjectNode status, List<Event> events, @Nullable Change change, ScalingHistory history) {
    private static final String NORMAL = "Normal";
    private static final String WARNING = "Warning";

    /** @param type Normal or Warning */
    public record Event(String type, String reason, String message) {}

    /** @param why the reason in the event */
    public record Change(int from, int to, String why) {}

    /** The target's scale cannot be read. */
    public static AutoscalerPlan withoutTarget(JsonNode status, String why, ScalingHistory history, Instant now) {
        AutoscalerStatus next = new AutoscalerStatus(status, now)
                .able(
                        false,
                        "FailedGetScale",
                        "the HPA controller was unable to get the target's current scale: " + why);
        return new AutoscalerPlan(next.tree(), List.of(new Event(WARNING, "FailedGetScale", why)), null, history);
    }

    /** Whether somebody else than the autoscaler has scaled the target to zero, where it must stay. */
    public static boolean isPaused(int replicas, LastScaler lastScaler, JsonNode status) {
        boolean isOwnNumber = switch (lastScaler) {
            case AUTOSCALER -> true;
            case SOMEBODY_ELSE -> false;
            case UNKNOWN -> AutoscalerStatus.saysScaledToZero(status);
        };
        return replicas == 0 && !isOwnNumber;
    }

    /** Decides on a target that was found. */
    public static AutoscalerPlan decide(
            AutoscalerSpec spec, JsonNode status, ScaledWorkload workload, ScalingHistory history, Instant now) {
        AutoscalerPlan plan = decideReplicas(spec, status, workload, history, now);
        boolean saidZero = AutoscalerStatus.saysScaledToZero(status);
        AutoscalerStatus next = new AutoscalerStatus(plan.status, now);
        Change change = plan.change;
        boolean isOwnZero = workload.replicas() == 0 && !isPaused(0, workload.lastScaler(), status);
        if (change != null && change.to() == 0 && workload.lastScaler() == LastScaler.UNKNOWN) {
            // The target will not record who has scaled it, so the condition must be stored one round earlier.
            return new AutoscalerPlan(
                    next.scaledToZero(true).tree(), plan.events, saidZero ? change : null, plan.history);
        }
        if (isOwnZero || saidZero || spec.min() == 0) {
            next.scaledToZero(isOwnZero);
        }
        return new AutoscalerPlan(next.tree(), plan.events, change, plan.history);
    }

    private static AutoscalerPlan decideReplicas(
            AutoscalerSpec spec, JsonNode status, ScaledWorkload workload, ScalingHistory history, Instant now) {
        int current = workload.replicas();
        ScalingHistory known = history.recommendations().isEmpty() ? history.recommended(current, now) : history;
        AutoscalerStatus next = found(status, now);
        if (isPaused(current, workload.lastScaler(), status)) {
            next.active(false, "ScalingDisabled", "scaling is disabled since the replica count of the target is zero")
                    .replicas(0, 0)
                    .metrics(List.of());
            return new AutoscalerPlan(next.tree(), List.of(), null, known);
        }
        if (current > spec.max()) {
            Change change = new Change(current, spec.max(), "Current number of replicas above Spec.MaxReplicas");
            return new AutoscalerPlan(next.metrics(List.of()).tree(), List.of(), change, known);
        }
        if (current < spec.min()) {
            Change change = new Change(current, spec.min(), "Current number of replicas below Spec.MinReplicas");
            return new AutoscalerPlan(next.metrics(List.of()).tree(), List.of(), change, known);
        }
        return workload.problem() == null
                ? byMetrics(spec, next, MetricResults.of(spec, workload, now), workload, known, now)
                : withoutPods(next, workload.problem(), current, known);
    }

    private static AutoscalerPlan withoutPods(
            AutoscalerStatus next, SelectorProblem problem, int current, ScalingHistory history) {
        next.active(false, problem.reason(), problem.text())
                .replicas(current, next.tree().path("desiredReplicas").asInt())
                .metrics(List.of());
        List<Event> events = List.of(
                new Event(WARNING, problem.event(), problem.message()),
                new Event(WARNING, "FailedComputeMetricsReplicas", problem.message()));
        return new AutoscalerPlan(next.tree(), events, null, history);
    }

    private static AutoscalerStatus found(JsonNode status, Instant now) {
        return new AutoscalerStatus(status, now)
                .able(true, "SucceededGetScale", "the HPA controller was able to get the target's current scale");
    }

    private static AutoscalerPlan byMetrics(
            AutoscalerSpec spec,
            AutoscalerStatus next,
            MetricResults results,
            ScaledWorkload workload,
            ScalingHistory history,
            Instant now) {
        int current = workload.replicas();
        List<Event> events = new ArrayList<>();
        results.failures().forEach(failure -> events.add(new Event(WARNING, failure.reason(), failure.message())));
        next.metrics(results.statuses());
        MetricResult.Proposed highest = results.highest(current);
        if (highest == null) {
            MetricResult.Failed first = results.failures().getFirst();
            next.active(false, first.reason(), "the HPA was unable to compute the replica count: " + first.message())
                    .replicas(current, next.tree().path("desiredReplicas").asInt());
            events.add(new Event(WARNING, "FailedComputeMetricsReplicas", results.summary()));
            return new AutoscalerPlan(next.tree(), events, null, history);
        }
        int recommended = highest.replicas();
        Bounds bounds = Bounds.of(spec, current, recommended, history, now);
        next.active(
                        true,
                        "ValidMetricFound",
                        "the HPA was able to successfully calculate a replica count from " + highest.metric())
                .able(true, bounds.able().reason(), bounds.able().message())
                .limited(
                        bounds.limited(),
                        bounds.limit().reason(),
                        bounds.limit().message())
                .replicas(current, current);
        String why = recommended > current ? highest.metric() + " above target" : "All metrics below target";
        return new AutoscalerPlan(
                next.tree(),
                events,
                bounds.replicas() == current ? null : new Change(current, bounds.replicas(), why),
                history.recommended(recommended, now));
    }

    /** The plan after its change was made. */
    public AutoscalerPlan done(Change made, Instant now) {
        AutoscalerStatus next = new AutoscalerStatus(status, now)
                .able(
                        true,
                        "SucceededRescale",
                        "the HPA controller was able to update the target scale to " + made.to())
                .replicas(made.from(), made.to())
                .scaled();
        if (made.from() == 0 || made.to() == 0) {
            next.scaledToZero(made.to() == 0);
        }
        Event event = new Event(NORMAL, "SuccessfulRescale", "New size: " + made.to() + "; reason: " + made.why());
        return new AutoscalerPlan(next.tree(), with(event), null, history.changed(made.from(), made.to(), now));
    }

    /** The plan after its change was refused. */
    public AutoscalerPlan refused(Change refused, String error, Instant now) {
        AutoscalerStatus next = new AutoscalerStatus(status, now)
                .able(false, "FailedUpdateScale", "the HPA controller was unable to update the target scale: " + error)
                .replicas(refused.from(), status.path("desiredReplicas").asInt());
        Event event = new Event(
                WARNING,
                "FailedRescale",
                "New size: " + refused.to() + "; reason: " + refused.why() + "; error: " + error);
        return new AutoscalerPlan(next.tree(), with(event), null, history);
    }

    private List<Event> with(Event event) {
        List<Event> all = new ArrayList<>(events);
        all.add(event);
        return all;
    }
}
