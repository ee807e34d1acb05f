package dev.troupe.protocol.network;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Waits until Services send no new connections to a terminating pod. */
@FunctionalInterface
public interface EndpointDrain {
    /** The drain for nodes without Services, which completes at once. */
    EndpointDrain NONE = uid -> CompletableFuture.completedFuture(null);

    /**
     * Completes when no node sends new connections to a terminating pod, or after one second, so that a node that does
     * not answer cannot delay the pod's end. Never fails.
     *
     * @param uid the pod's uid
     */
    CompletionStage<Void> left(String uid);
}
