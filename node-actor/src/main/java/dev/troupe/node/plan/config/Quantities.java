package dev.troupe.node.plan.config;

import dev.troupe.api.quantity.ContainerSum;
import dev.troupe.node.plan.Pods;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The resource quantities of containers and pods. */
public final class Quantities {
    public static final String CPU = "cpu";
    public static final String MEMORY = "memory";
    public static final String EPHEMERAL_STORAGE = "ephemeral-storage";

    private static final BigDecimal MILLI = BigDecimal.valueOf(1000);

    private static final ContainerSum<Long> SUM = new ContainerSum<>(0L, Long::sum, Math::max);

    private Quantities() {}

    static long milli(@Nullable Quantity quantity) {
        return quantity == null
                ? 0
                : quantity.getNumericalAmount()
                        .multiply(MILLI)
                        .setScale(0, RoundingMode.CEILING)
                        .longValue();
    }

    public static long whole(@Nullable Quantity quantity) {
        return quantity == null
                ? 0
                : quantity.getNumericalAmount()
                        .setScale(0, RoundingMode.CEILING)
                        .longValue();
    }

    /** The amount in the unit in which kubelet counts the resource: millicores for cpu, otherwise whole units. */
    public static long units(String resource, @Nullable Quantity quantity) {
        return resource.equals(CPU) ? milli(quantity) : whole(quantity);
    }

    public static @Nullable Quantity request(Container container, String resource) {
        Quantity request = amount(
                container.getResources() == null
                        ? null
                        : container.getResources().getRequests(),
                resource);
        return request == null ? limit(container, resource) : request;
    }

    public static @Nullable Quantity limit(Container container, String resource) {
        return amount(
                container.getResources() == null
                        ? null
                        : container.getResources().getLimits(),
                resource);
    }

    private static @Nullable Quantity amount(@Nullable Map<String, Quantity> amounts, String resource) {
        return amounts == null ? null : amounts.get(resource);
    }

    /** The limit of a container; without one, the pod-level limit. */
    static @Nullable Quantity limit(Pod pod, Container container, String resource) {
        Quantity own = limit(container, resource);
        return units(resource, own) == 0 ? ofPod(pod, resource, true) : own;
    }

    /** The pod-level quantity; null if the pod has none. */
    private static @Nullable Quantity ofPod(Pod pod, String resource, boolean limit) {
        ResourceRequirements resources = pod.getSpec().getResources();
        if (resources == null || resource.equals(EPHEMERAL_STORAGE)) {
            return null;
        }
        return amount(limit ? resources.getLimits() : resources.getRequests(), resource);
    }

    /** The pod-level request, or the sum of the containers' requests; an init container counts only while it runs. */
    public static long podRequest(Pod pod, String resource) {
        long overhead = units(resource, amount(pod.getSpec().getOverhead(), resource));
        Quantity whole = ofPod(pod, resource, false);
        if (whole != null) {
            return units(resource, whole) + overhead;
        }
        return sum(pod, c -> units(resource, request(c, resource))) + overhead;
    }

    /** The pod-level limit, or the sum of the containers' limits; 0 if one of them has no limit. */
    static long podLimit(Pod pod, String resource) {
        Quantity whole = ofPod(pod, resource, true);
        if (units(resource, whole) > 0) {
            return units(resource, whole);
        }
        boolean unlimited = pod.getSpec().getContainers().stream().anyMatch(c -> limit(c, resource) == null)
                || pod.getSpec().getInitContainers().stream().anyMatch(c -> limit(c, resource) == null);
        return unlimited ? 0 : sum(pod, c -> units(resource, limit(c, resource)));
    }

    /** The sum of the limits of those containers that have one. */
    public static long sumOfLimits(Pod pod, String resource) {
        return sum(pod, c -> units(resource, limit(c, resource)));
    }

    /** The part of the pod-level request that no container requests, divided equally. */
    static long unclaimedRequest(Pod pod, String resource) {
        Quantity whole = ofPod(pod, resource, false);
        List<Container> containers = Pods.lasting(pod);
        if (whole == null || containers.isEmpty()) {
            return 0;
        }
        long claimed = containers.stream()
                .mapToLong(container -> units(resource, request(container, resource)))
                .sum();
        return Math.max(0, units(resource, whole) - claimed) / containers.size();
    }

    private static long sum(Pod pod, Function<Container, Long> amount) {
        return SUM.of(
                pod.getSpec().getContainers().stream().map(amount).toList(),
                pod.getSpec().getInitContainers().stream()
                        .map(init -> new ContainerSum.Init<>(Pods.isSidecar(init), amount.apply(init)))
                        .toList());
    }
}
