package dev.troupe.node.plan.eviction;

import dev.troupe.api.quantity.Quantity;
import dev.troupe.node.plan.Pods;
import dev.troupe.node.plan.config.Quantities;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;

/**
 * Selects the pod to evict when a resource of the node is scarce, in a kubelet's order: first pods that use more than they
 * requested, then those with the lowest priority, then those that exceed their request by most. Nobody requests process
 * ids, so these are judged by priority and number only.
 */
public final class EvictionRanking {
    public static final String MEMORY = Quantities.MEMORY;
    public static final String DISK = Quantities.EPHEMERAL_STORAGE;
    public static final String INODES = "inodes";
    public static final String PIDS = "pids";

    private EvictionRanking() {}

    /** Which threshold a shortage has met, the most urgent first. */
    public enum Urgency {
        HARD,
        SOFT,
        /** A soft one whose grace period still lasts: the node reports pressure, but evicts no pod. */
        WAITING
    }

    /**
     * A scarce resource.
     *
     * @param resource as events name it: {@link #MEMORY}, {@link #DISK}, {@link #INODES} or {@link #PIDS}
     * @param threshold the least amount that must be free
     */
    public record Shortage(String resource, long threshold, long available, Urgency urgency) {
        /** Below a hard threshold. */
        public Shortage(String resource, long threshold, long available) {
            this(resource, threshold, available, Urgency.HARD);
        }

        /** The reason of an eviction, in a kubelet's words. */
        String message(Pod pod, Map<String, Long> used) {
            StringBuilder text = new StringBuilder("The node was low on resource: " + resource
                    + ". Threshold quantity: " + amount(threshold) + ", available: " + amount(available) + ". ");
            for (Container container : pod.getSpec().getContainers()) {
                long usage = used.getOrDefault(container.getName(), 0L);
                long request = Quantities.whole(Quantities.request(container, resource));
                if (usage > request) {
                    text.append("Container ")
                            .append(container.getName())
                            .append(" was using ")
                            .append(amount(usage))
                            .append(", request is ")
                            .append(amount(request))
                            .append(", has larger consumption of ")
                            .append(resource)
                            .append(". ");
                }
            }
            return text.toString();
        }

        private Quantity amount(long value) {
            return resource.equals(MEMORY) || resource.equals(DISK) ? Quantity.ofBytes(value) : Quantity.of(value);
        }
    }

    /**
     * A pod that could be evicted, and what it uses of the scarce resource.
     *
     * @param usage of the whole pod
     * @param containers by name, where it is known
     */
    public record Candidate(Pod pod, long usage, Map<String, Long> containers) {}

    /** The pod to evict, why, and how long its containers may take to end. */
    public record Victim(String uid, String message, long graceSeconds) {}

    /**
     * The first pod to evict; empty if only system-critical pods are left.
     *
     * @param maxPodGrace see {@link SoftEviction}
     */
    public static Optional<Victim> first(Collection<Candidate> candidates, Shortage shortage, Duration maxPodGrace) {
        long longest = shortage.urgency() == Urgency.HARD ? 0 : maxPodGrace.toSeconds();
        Comparator<Candidate> within = Comparator.comparing(candidate ->
                !shortage.resource().equals(PIDS) && candidate.usage() <= request(candidate, shortage.resource()));
        Comparator<Candidate> excess =
                Comparator.comparingLong(candidate -> candidate.usage() - request(candidate, shortage.resource()));
        return candidates.stream()
                .filter(candidate -> !Pods.isCritical(candidate.pod()))
                .min(within.thenComparingInt(candidate -> Pods.priority(candidate.pod()))
                        .thenComparing(excess.reversed()))
                .map(candidate -> new Victim(
                        candidate.pod().getMetadata().getUid(),
                        shortage.message(candidate.pod(), candidate.containers()),
                        Math.max(1, Math.min(longest, Pods.graceSeconds(candidate.pod())))));
    }

    /** The bytes of the disk that these pods use above their requests. System-critical pods are never evicted, and do not count. */
    public static long diskExcess(Collection<Candidate> candidates) {
        return candidates.stream()
                .filter(candidate -> !Pods.isCritical(candidate.pod()))
                .mapToLong(candidate -> Math.max(0, candidate.usage() - request(candidate, DISK)))
                .sum();
    }

    private static long request(Candidate candidate, String resource) {
        return Quantities.podRequest(candidate.pod(), resource);
    }
}
