package dev.troupe.workload.replicaset.plan;

import dev.troupe.protocol.time.BackOff;
import dev.troupe.workload.plan.PodSummary;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;

/**
 * Delays the replacement of pods that fail soon after their creation, for example because their node refuses them.
 * Failed pods of a ReplicaSet stay, so the number of recent ones tells how often they were replaced.
 */
final class FailedReplicas {
    private static final BackOff BACK_OFF = new BackOff(Duration.ofSeconds(1), Duration.ofMinutes(1));
    private static final Duration RECENT = Duration.ofMinutes(10);

    private FailedReplicas() {}

    /** How long to wait before pods are created; zero or less for not at all. */
    static Duration pause(Collection<PodSummary> failed, int replicas, Instant now) {
        List<Instant> recent = failed.stream()
                .map(PodSummary::createdAt)
                .filter(created -> created.plus(RECENT).isAfter(now))
                .sorted()
                .toList();
        int times = recent.size() / Math.max(1, replicas);
        // The first time, pods are replaced at once.
        return times < 2
                ? Duration.ZERO
                : Duration.between(now, recent.getLast().plus(BACK_OFF.after(times - 1)));
    }
}
