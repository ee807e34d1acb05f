package dev.troupe.workload.autoscaling.plan;

import dev.troupe.api.quantity.Quantity;
import dev.troupe.api.view.ConditionView;
import dev.troupe.api.view.ContainerView;
import dev.troupe.api.view.PodSpecView;
import dev.troupe.api.view.PodView;
import dev.troupe.api.view.ResourceListView;
import dev.troupe.protocol.object.StoredObject;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A pod of the scaled workload.
 *
 * @param startTime null before the node has accepted the pod
 * @param ready the status of the condition Ready; empty if there is none
 * @param readySince when this status began
 * @param spec for the requests of the containers
 */
public record ScaledPod(
        String name,
        String uid,
        String phase,
        boolean terminating,
        @Nullable Instant startTime,
        String ready,
        Instant readySince,
        PodSpecView spec) {

    public static ScaledPod of(StoredObject pod) {
        PodView view = pod.asPod();
        ConditionView condition = view.status().condition("Ready");
        Instant since = condition.lastTransitionTime();
        return new ScaledPod(
                pod.key().name(),
                pod.header().uid(),
                view.status().phase(),
                pod.header().terminating(),
                view.status().startTime(),
                condition.status(),
                since == null ? Instant.EPOCH : since,
                view.spec());
    }

    /**
     * The thousandths of the resource that the pod requests.
     *
     * @param container only this one; empty for the whole pod
     * @throws MetricUnavailable if a container requests none, so that a utilization cannot be computed
     */
    long requestMillis(String resource, String container) {
        ResourceListView whole = spec.resources().requests();
        if (container.isEmpty() && !whole.isEmpty()) {
            return wholeRequest(whole, resource);
        }
        long sum = 0;
        for (ContainerView each : spec.containersAndSidecars()) {
            String name = each.name();
            if (container.isEmpty() || container.equals(name)) {
                Quantity request = each.resources().requests().get(resource);
                if (request == null) {
                    throw new MetricUnavailable(
                            "missing request for " + resource + " in container " + name + " of Pod " + this.name);
                }
                sum += request.milliValue();
                if (container.equals(name)) {
                    return sum;
                }
            }
        }
        if (!container.isEmpty()) {
            throw new MetricUnavailable("container " + container + " not found in Pod " + name);
        }
        return sum;
    }

    /** A pod may request some resources as a whole; its containers' requests count for the others. */
    private long wholeRequest(ResourceListView requests, String resource) {
        Quantity request = requests.get(resource);
        if (request != null) {
            return request.milliValue();
        }
        long sum = 0;
        for (ContainerView each : spec.containersAndSidecars()) {
            Quantity part = each.resources().requests().get(resource);
            sum += part == null ? 0 : part.milliValue();
        }
        if (sum == 0) {
            throw new MetricUnavailable("missing pod-level request for " + resource + " in Pod " + name);
        }
        return sum;
    }
}
