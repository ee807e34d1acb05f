package dev.troupe.protocol.network;

import dev.troupe.api.ResourceKey;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Delays the start of a pod until the node's network rules apply to its addresses. */
@FunctionalInterface
public interface PodStartBarrier {
    /** Starts every pod without delay. */
    PodStartBarrier NONE = (pod, uid, addresses) -> CompletableFuture.completedFuture(null);

    /**
     * Completes when the node's rules for this pod's packets are in force; fails if that takes too long. Idempotent.
     *
     * @param pod the key of the pod
     * @param uid the pod's uid; a later pod may have the same name
     * @param addresses the addresses of the pod, one of each family
     */
    CompletionStage<Void> admit(ResourceKey pod, String uid, List<String> addresses);
}
