package dev.troupe.placement;

import dev.troupe.api.quantity.ContainerSum;
import dev.troupe.api.view.ContainerStatusView;
import dev.troupe.api.view.ContainerView;
import dev.troupe.api.view.PodSpecView;
import dev.troupe.api.view.PodStatusView;
import dev.troupe.api.view.PodView;
import dev.troupe.api.view.ResourceListView;
import dev.troupe.api.view.ResourceRequirementsView;
import java.util.ArrayList;
import java.util.List;

/**
 * The resource requests of a pod. While a running pod is resized, it counts with the highest of the requested, the
 * allocated and the actual resources.
 *
 * @param assumedMillicores as {@code millicores}, but with 100m for containers without a request; only for scores
 * @param assumedMemoryBytes as {@code memoryBytes}, but with 200Mi for containers without a request; only for scores
 * @param scalars indices of extended resources in {@link ScalarResourceIndex}
 * @param scalarAmounts the amount of each of them
 */
public record PodRequests(
        long millicores,
        long memoryBytes,
        long ephemeralBytes,
        long assumedMillicores,
        long assumedMemoryBytes,
        int[] scalars,
        long[] scalarAmounts) {
    private static final long ASSUMED_MILLICORES = 100;
    private static final long ASSUMED_MEMORY_BYTES = 200L * 1024 * 1024;

    private static final ContainerSum<ResourceAmounts> SUM =
            new ContainerSum<>(new ResourceAmounts(), ResourceAmounts::plus, ResourceAmounts::max);

    static PodRequests of(PodView pod, ScalarResourceIndex names) {
        ResourceAmounts asked = sum(pod, false);
        ResourceAmounts assumed = sum(pod, true);
        List<String> scalarNames = asked.scalarNames();
        int[] scalars = new int[scalarNames.size()];
        long[] amounts = new long[scalars.length];
        for (int i = 0; i < scalars.length; i++) {
            scalars[i] = names.number(scalarNames.get(i));
            amounts[i] = asked.get(scalarNames.get(i));
        }
        return new PodRequests(
                asked.get(ResourceAmounts.CPU),
                asked.get(ResourceAmounts.MEMORY),
                asked.get(ResourceAmounts.EPHEMERAL_STORAGE),
                assumed.get(ResourceAmounts.CPU),
                assumed.get(ResourceAmounts.MEMORY),
                scalars,
                amounts);
    }

    /** Whether the pod released some of the processors or the memory that it had before. */
    public boolean isBelow(PodRequests before) {
        return millicores < before.millicores || memoryBytes < before.memoryBytes;
    }

    public boolean isEmpty() {
        return millicores == 0 && memoryBytes == 0 && ephemeralBytes == 0 && scalars.length == 0;
    }

    /**
     * The sum of all containers, or the maximum that an init container needs together with the sidecars started before
     * it, plus the overhead. Requests of the pod itself replace the sum.
     */
    private static ResourceAmounts sum(PodView pod, boolean assume) {
        PodSpecView spec = pod.spec();
        PodStatusView status = pod.status();
        boolean infeasible = status.condition("PodResizePending").reason().equals("Infeasible");
        List<ResourceAmounts> containers = new ArrayList<>();
        for (ContainerView container : spec.containers()) {
            containers.add(withAssumed(effective(container, status, infeasible), assume));
        }
        List<ContainerSum.Init<ResourceAmounts>> inits = new ArrayList<>();
        for (ContainerView init : spec.initContainers()) {
            ResourceAmounts amounts = init.isSidecar()
                    ? effective(init, status, infeasible)
                    : ResourceAmounts.of(init.resources().requests());
            inits.add(new ContainerSum.Init<>(init.isSidecar(), withAssumed(amounts, assume)));
        }
        ResourceAmounts running = SUM.of(containers, inits);
        running.override(effective(spec.resources(), status.resources(), status.allocatedResources(), infeasible));
        return running.plus(ResourceAmounts.of(spec.overhead()));
    }

    private static ResourceAmounts effective(ContainerView container, PodStatusView pod, boolean infeasible) {
        ContainerStatusView status = pod.containerStatus(container.name());
        return effective(container.resources(), status.resources(), status.allocatedResources(), infeasible);
    }

    /**
     * The requests of a container, or of the pod as a whole.
     *
     * @param running the resources with which it runs; empty before that
     * @param infeasible whether the node will never grant the requested ones
     */
    private static ResourceAmounts effective(
            ResourceRequirementsView desired,
            ResourceRequirementsView running,
            ResourceListView allocated,
            boolean infeasible) {
        ResourceAmounts requested = ResourceAmounts.of(desired.requests());
        ResourceListView actual = running.requests();
        if (actual.isEmpty()) {
            return requested;
        }
        ResourceAmounts highest = ResourceAmounts.of(actual);
        highest = highest.max(ResourceAmounts.of(allocated));
        if (!infeasible) {
            highest = highest.max(requested);
        }
        // The status of a pod contains the sum of its containers too.
        highest.retain(requested);
        return highest;
    }

    private static ResourceAmounts withAssumed(ResourceAmounts resources, boolean assume) {
        if (assume && !resources.has(ResourceAmounts.CPU)) {
            resources.put(ResourceAmounts.CPU, ASSUMED_MILLICORES);
        }
        if (assume && !resources.has(ResourceAmounts.MEMORY)) {
            resources.put(ResourceAmounts.MEMORY, ASSUMED_MEMORY_BYTES);
        }
        return resources;
    }
}
