package dev.troupe.workload.plan;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Selects the pods to delete when there are too many. The order is the one that Kubernetes documents for ReplicaSets,
 * with times compared on a logarithmic scale so that not all young pods are deleted together.
 */
public final class PodDeletionOrder {
    private static final Duration JUST_RETURNED = Duration.ofMinutes(1);

    private static final Comparator<Ranked> ORDER = Comparator.comparing(Ranked::pod, byHealth())
            .thenComparingInt(ranked -> -ranked.crowding())
            .thenComparingInt(Ranked::readiness)
            .thenComparingInt(ranked -> -ranked.pod().restarts())
            .thenComparingInt(Ranked::age)
            .thenComparing(ranked -> ranked.pod().uid());

    /** A pod with the figures that are too costly for each comparison. */
    private record Ranked(PodSummary pod, int crowding, int readiness, int age) {}

    private PodDeletionOrder() {}

    /**
     * The first {@code count} pods in the order.
     *
     * @param podsOnNode the number of active pods of the same workload on a node, over all its ReplicaSets
     */
    public static List<PodSummary> first(
            int count, List<PodSummary> pods, Map<String, Integer> podsOnNode, Instant now) {
        if (count >= pods.size()) {
            return List.copyOf(pods);
        }
        return afterReturn(pods, now)
                ? pods.stream().sorted(replacementsFirst()).limit(count).toList()
                : sorted(pods, podsOnNode, now).subList(0, count);
    }

    /** Whether the surplus comes from a lost node that has just returned with its pods. */
    private static boolean afterReturn(List<PodSummary> pods, Instant now) {
        return pods.stream()
                .anyMatch(pod -> pod.returnedAt() != null
                        && Duration.between(pod.returnedAt(), now).abs().compareTo(JUST_RETURNED) < 0);
    }

    /**
     * Among equally healthy pods the newest are deleted first, so that the pods from before the node's loss keep
     * running.
     */
    private static Comparator<PodSummary> replacementsFirst() {
        return byHealth()
                .thenComparing(PodSummary::createdAt, Comparator.reverseOrder())
                .thenComparing(PodSummary::uid);
    }

    private static Comparator<PodSummary> byHealth() {
        return Comparator.<PodSummary, Boolean>comparing(pod -> !pod.nodeName().isEmpty())
                .thenComparingInt(PodDeletionOrder::phase)
                .thenComparing(PodSummary::ready)
                .thenComparingInt(PodSummary::deletionCost);
    }

    /** All pods in the order. */
    public static List<PodSummary> sorted(List<PodSummary> pods, Map<String, Integer> podsOnNode, Instant now) {
        return pods.stream()
                .map(pod -> new Ranked(
                        pod,
                        podsOnNode.getOrDefault(pod.nodeName(), 0),
                        readinessRank(pod, now),
                        ageRank(pod.createdAt(), now)))
                .sorted(ORDER)
                .map(Ranked::pod)
                .toList();
    }

    private static int phase(PodSummary pod) {
        return switch (pod.phase()) {
            case "Pending" -> 0;
            case "Unknown" -> 1;
            default -> 2;
        };
    }

    /** Pods without a known ready time come first, then those that have been ready for a shorter time. */
    private static int readinessRank(PodSummary pod, Instant now) {
        if (!pod.ready()) {
            return 0;
        }
        return pod.readySince() == null ? -2 : ageRank(pod.readySince(), now);
    }

    /** The age's order of magnitude in powers of two; -1 if it is not positive. */
    private static int ageRank(Instant since, Instant now) {
        long nanos = TimeUnit.NANOSECONDS.convert(Duration.between(since, now)); // saturates after 292 years
        return nanos <= 0 ? -1 : 63 - Long.numberOfLeadingZeros(nanos);
    }
}
