package dev.troupe.protocol.object;

import dev.troupe.api.ResourceKey;
import java.util.concurrent.CompletionStage;

/**
 * Sends requests to an object's entity, on whichever node it is. Every stage fails only with
 * {@link dev.troupe.api.ApiException}.
 */
public interface ObjectClient {

    /** Reads the object from its entity: a linearizable read. Fails with NotFound. */
    CompletionStage<StoredObject> get(ResourceKey key);

    /** Sends a change to the object's entity; completes once it is committed. */
    CompletionStage<WriteResponse> write(WriteRequest request);
}
