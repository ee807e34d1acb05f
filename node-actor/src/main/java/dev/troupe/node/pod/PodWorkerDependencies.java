package dev.troupe.node.pod;

import dev.troupe.api.IpFamily;
import dev.troupe.node.plan.Resizing;
import dev.troupe.node.plan.status.PodStatusPlan;
import dev.troupe.node.port.ContainerRuntime;
import dev.troupe.node.probe.Prober;
import dev.troupe.protocol.controller.EventRecorder;
import dev.troupe.protocol.object.ObjectClient;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.InstantSource;
import java.util.function.Supplier;

/**
 * The dependencies that all workers of a node share.
 *
 * @param nodeName the Node object's name
 * @param primaryFamily that of a pod's first address
 * @param host the node's values in pod statuses
 * @param resizes decides whether a running pod gets the requested resources now
 */
public record PodWorkerDependencies(
        String nodeName,
        ContainerRuntime runtime,
        StepRunner steps,
        Prober prober,
        ObjectClient objects,
        EventRecorder events,
        IpFamily primaryFamily,
        Supplier<PodStatusPlan.Host> host,
        Resizes resizes,
        InstantSource clock) {

    /** Decides on a pod that requests other resources than it has. Called by all workers. */
    public interface Resizes {
        Resizing.Decision decide(Pod pod);
    }
}
