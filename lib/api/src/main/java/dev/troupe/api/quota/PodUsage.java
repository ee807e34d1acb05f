package dev.troupe.api.quota;

import dev.troupe.api.Resources;
import dev.troupe.api.quantity.ContainerSum;
import dev.troupe.api.quantity.PodAmounts;
import dev.troupe.api.quantity.Quantity;
import dev.troupe.api.view.ContainerStatusView;
import dev.troupe.api.view.ContainerView;
import dev.troupe.api.view.PodSpecView;
import dev.troupe.api.view.PodView;
import dev.troupe.api.view.ResourceRequirementsView;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The resources of a pod. Only {@code count/pods} counts pods that have ended, and pods whose deletion takes longer
 * than their grace period because their node is lost.
 */
public final class PodUsage {

    private static final String HUGE_PAGES = "hugepages-";
    private static final List<String> COMPUTE = List.of("cpu", "memory", "ephemeral-storage");

    private PodUsage() {}

    private enum Side {
        REQUESTS,
        LIMITS;

        Map<String, Quantity> of(ResourceRequirementsView resources) {
            return (this == REQUESTS ? resources.requests() : resources.limits()).toMap();
        }
    }

    static void add(PodView pod, Map<String, Quantity> used, Instant now) {
        Instant end = freeAt(pod);
        if (pod.status().isFinished() || (end != null && now.isAfter(end))) {
            return;
        }
        used.put(Resources.PODS, Quantity.of(1));
        amounts(pod, Side.REQUESTS).forEach((resource, amount) -> {
            if (COMPUTE.contains(resource) || resource.startsWith(HUGE_PAGES)) {
                used.put(resource, amount);
                used.put("requests." + resource, amount);
            } else if (resource.indexOf('/') >= 0) {
                used.put("requests." + resource, amount);
            }
        });
        amounts(pod, Side.LIMITS).forEach((resource, amount) -> {
            if (COMPUTE.contains(resource)) {
                used.put("limits." + resource, amount);
            }
        });
    }

    /** When a terminating pod stops counting, even if it still exists; null if it is not terminating. */
    public static @Nullable Instant freeAt(PodView pod) {
        Instant deleted = pod.metadata().deletionTimestamp();
        return deleted == null ? null : deleted.plusSeconds(pod.metadata().deletionGracePeriodSeconds());
    }

    /** What a pod requests in all. If it has a status, containers count with at least what they have now. */
    public static Map<String, Quantity> requests(PodView pod) {
        return amounts(pod, Side.REQUESTS);
    }

    /** The sum of the containers or the pod's own amounts, and the overhead. */
    private static Map<String, Quantity> amounts(PodView pod, Side side) {
        PodSpecView spec = pod.spec();
        Map<String, Quantity> sums = PodAmounts.sum(
                spec.containers().stream()
                        .map(container -> actual(container, pod, side))
                        .toList(),
                spec.initContainers().stream()
                        .map(init -> new ContainerSum.Init<>(init.isSidecar(), actual(init, pod, side)))
                        .toList());
        sums.putAll(side.of(spec.resources()));
        spec.overhead().toMap().forEach((resource, amount) -> {
            if (side == Side.REQUESTS || sums.containsKey(resource)) {
                sums.merge(resource, amount, Quantity::add);
            }
        });
        return sums;
    }

    /** What a container asks for; while it is being resized, the larger one of the desired and the present amount. */
    private static Map<String, Quantity> actual(ContainerView container, PodView pod, Side side) {
        ContainerStatusView status = pod.status().containerStatus(container.name());
        Map<String, Quantity> present = side.of(status.resources());
        if (side == Side.REQUESTS) {
            status.allocatedResources()
                    .toMap()
                    .forEach((resource, amount) -> present.merge(resource, amount, PodUsage::larger));
        }
        Map<String, Quantity> amounts = side.of(container.resources());
        amounts.replaceAll((resource, desired) -> larger(desired, present.getOrDefault(resource, desired)));
        return amounts;
    }

    private static Quantity larger(Quantity one, Quantity other) {
        return one.compareTo(other) >= 0 ? one : other;
    }
}
