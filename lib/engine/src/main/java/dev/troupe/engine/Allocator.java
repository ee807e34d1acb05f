package dev.troupe.engine;

import dev.troupe.api.ResourceKey;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Allocates unique values from shared ranges. Every allocation is in the journal before the reply. */
public interface Allocator {
    /** The allocator of kinds that allocate no values, which fails if it is asked. */
    Allocator NONE = (owner, _, _) -> {
        throw new IllegalStateException(owner + " allocates no values");
    };

    /** Provides an allocator, which exists only after the entities have started, because it writes through them. */
    interface Source {
        Allocator get();
    }

    /**
     * Allocates all requested values or none.
     *
     * @param owner the object that will have them
     * @param dryRun selects values without allocating them
     * @return values by the paths of the requests; fails with an ApiException in Kubernetes' wording if a value is not
     *     available
     */
    CompletionStage<Map<String, String>> allocate(ResourceKey owner, List<AllocationRequest> requests, boolean dryRun);

    /** Frees values that the owner has given up. Does not fail: it logs errors, and leaves these values to a repair. */
    default CompletionStage<?> release(ResourceKey owner, List<AllocationRequest> values) {
        return CompletableFuture.completedFuture(null);
    }
}
