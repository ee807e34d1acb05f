package dev.troupe.scheduler;

import dev.troupe.placement.PodInfo;
import dev.troupe.placement.SchedulingQueue;
import dev.troupe.protocol.simulation.SimulatedClock;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.core.metrics.Histogram;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Objects;

/** Counts attempts to schedule pods, with the names, labels and buckets of kube-scheduler. */
final class SchedulerMetrics {
    /** Pods with more attempts are counted together. */
    private static final int MAX_ATTEMPTS = 15;

    private static final double NANOS_PER_SECOND = 1e9;

    private static final Gauge PENDING = Gauge.builder()
            .name("scheduler_pending_pods")
            .help("Pods without a node: tried next (active), soon (backoff), or after a change that may help.")
            .labelNames("queue")
            .withoutExemplars()
            .register();
    private static final Counter ATTEMPTS = Counter.builder()
            .name("scheduler_schedule_attempts_total")
            .help("Attempts to find a node for a pod, by their result.")
            .labelNames("result", "profile")
            .withoutExemplars()
            .register();
    private static final Histogram ATTEMPT_DURATION = Histogram.builder()
            .name("scheduler_scheduling_attempt_duration_seconds")
            .help("Time of an attempt, with the binding.")
            .labelNames("result", "profile")
            .classicOnly()
            .classicExponentialUpperBounds(0.001, 2, 15)
            .withoutExemplars()
            .register();
    private static final Histogram ALGORITHM_DURATION = Histogram.builder()
            .name("scheduler_scheduling_algorithm_duration_seconds")
            .help("Time in which an attempt filters and scores the nodes.")
            .classicOnly()
            .classicExponentialUpperBounds(0.001, 2, 15)
            .withoutExemplars()
            .register();
    private static final Histogram POD_DURATION = Histogram.builder()
            .name("scheduler_pod_scheduling_sli_duration_seconds")
            .help("Time from a pod's arrival in the queue to its binding, over all attempts.")
            .labelNames("attempts")
            .classicOnly()
            .classicExponentialUpperBounds(0.01, 2, 20)
            .withoutExemplars()
            .register();

    private final String profile;
    private final InstantSource clock;

    /** False for the scheduler of a simulated copy. */
    private final boolean counts;

    /** @param profile the scheduler's name */
    SchedulerMetrics(String profile, InstantSource clock) {
        this.profile = profile;
        this.clock = clock;
        this.counts = !(clock instanceof SimulatedClock);
    }

    /**
     * An attempt for one pod.
     *
     * @param number how many there were for this pod, with this one
     * @param queued when the pod came into the queue
     */
    record Attempt(Instant began, int number, Instant queued) {}

    Attempt begin(PodInfo pod, SchedulingQueue queue) {
        Instant now = clock.instant();
        return new Attempt(now, queue.attempts(pod.uid()), Objects.requireNonNullElse(queue.since(pod.uid()), now));
    }

    /** The attempt has found a node, or that there is none. */
    void picked(Attempt attempt) {
        if (!counts) {
            return;
        }
        ALGORITHM_DURATION.observe(secondsSince(attempt.began()));
    }

    void scheduled(Attempt attempt) {
        if (!counts) {
            return;
        }
        count(attempt, "scheduled");
        POD_DURATION
                .labelValues(attempt.number() >= MAX_ATTEMPTS ? MAX_ATTEMPTS + "+" : Integer.toString(attempt.number()))
                .observe(secondsSince(attempt.queued()));
    }

    void unschedulable(Attempt attempt) {
        count(attempt, "unschedulable");
    }

    /** The binding was refused. */
    void failed(Attempt attempt) {
        count(attempt, "error");
    }

    private void count(Attempt attempt, String result) {
        if (!counts) {
            return;
        }
        ATTEMPTS.labelValues(result, profile).inc();
        ATTEMPT_DURATION.labelValues(result, profile).observe(secondsSince(attempt.began()));
    }

    private double secondsSince(Instant begin) {
        return Duration.between(begin, clock.instant()).toNanos() / NANOS_PER_SECOND;
    }

    void pending(SchedulingQueue queue) {
        pending(queue.active(), queue.backingOff(), queue.parked());
    }

    /** The scheduler may continue on another node. */
    void stopped() {
        pending(0, 0, 0);
    }

    private void pending(int active, int backingOff, int parked) {
        if (!counts) {
            return;
        }
        PENDING.labelValues("active").set(active);
        PENDING.labelValues("backoff").set(backingOff);
        PENDING.labelValues("unschedulable").set(parked);
    }
}
