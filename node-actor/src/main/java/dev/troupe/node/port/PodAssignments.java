package dev.troupe.node.port;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * A feature that assigns parts of the machine to pods: devices, claims, CPUs. Actors call it, so no method blocks, and a
 * pod that does not use the feature gets a completed stage. Every stage must end in limited time, since the removal of
 * its pod waits for it. Any call may be repeated, also after a restart of the JVM.
 */
public interface PodAssignments {
    /** Assigns nothing. */
    PodAssignments NONE = of(List.of());

    /** Several features as one. They prepare a pod in the order of the list. */
    static PodAssignments of(List<PodAssignments> features) {
        return new CombinedAssignments(List.copyOf(features));
    }

    /**
     * Called before each sandbox of a pod is created, so again after a boot. It is not called for a pod whose sandbox
     * has survived a restart of the JVM. A failure gives an event (see {@link Failure}) and is retried with a back-off.
     */
    CompletionStage<Void> prepare(Pod pod);

    /** Called before each instance of a container is created. After a failure it does not start, and is tried again. */
    CompletionStage<ContainerAdditions> beforeStart(Pod pod, Container container);

    /** Called after each attempt to start a container. */
    default void afterStart(Pod pod, Container container) {}

    /**
     * Called for every pod that has finished or is removed, when none of its containers runs or will run again. A
     * failure gives an event and is retried. While {@link #pods} has the pod, it gets no final phase.
     */
    CompletionStage<Void> release(String podUid);

    /** The uids of the pods that hold something, also from before a restart. The agent releases those that are gone. */
    Set<String> pods();

    /** The ids of a prepared pod's user namespace; none if it has the node's. */
    default IdMappings userNamespace(String podUid) {
        return IdMappings.NONE;
    }

    /** What the containers of a pod hold, for its status and the pod resources API. Called often. */
    default List<Assignment> assigned(Pod pod) {
        return List.of();
    }

    /** What the node has for pods, whether in use or not. The entries name no container. */
    default List<Assignment> allocatable() {
        return List.of();
    }

    /** The extended resources that this feature reports in the Node's status, by name. */
    default Map<String, Amount> nodeResources() {
        return Map.of();
    }

    /**
     * Sets the listener, instead of an earlier one.
     *
     * @param pod is called with a pod's uid when the result of {@link #assigned} has changed by itself
     */
    default void whenPodChanges(Consumer<String> pod) {}

    /** Sets what is called when the result of {@link #nodeResources} has changed. */
    default void whenNodeChanges(Runnable node) {}

    /** A stage for a pod that needs nothing. */
    static CompletionStage<Void> done() {
        return CompletableFuture.completedFuture(null);
    }

    /** How many of an extended resource the node has, and how many of these are healthy. */
    record Amount(long capacity, long allocatable) {}

    /** A failure with the reason and the whole message of its event. */
    final class Failure extends RuntimeException {
        private static final long serialVersionUID = 1;

        private final String reason;

        public Failure(String reason, String message) {
            super(message);
            this.reason = reason;
        }

        public String reason() {
            return reason;
        }
    }
}
