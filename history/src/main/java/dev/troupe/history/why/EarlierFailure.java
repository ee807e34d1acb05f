package dev.troupe.history.why;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Finds a pod that was already failing when a change was made. That change cannot be what began the failures. */
final class EarlierFailure {
    private EarlierFailure() {}

    /** @param pods as they were just before the change */
    static Optional<ComparedPod> among(List<ComparedPod> pods, Instant changed) {
        return pods.stream()
                .filter(pod -> pod.fails(changed) && !mayBeStarting(pod, changed) && !isOvercome(pod, pods))
                .findFirst();
    }

    private static boolean mayBeStarting(ComparedPod pod, Instant time) {
        return !pod.hasCrashed() && pod.readinessChanged().isAfter(time.minus(ComparedPod.SETTLED));
    }

    /** The failed pod of a Job stays after a later one has succeeded. */
    private static boolean isOvercome(ComparedPod pod, List<ComparedPod> pods) {
        return pods.stream()
                .anyMatch(other -> other.hasSucceeded() && other.lastStart().isAfter(pod.lastStart()));
    }
}
