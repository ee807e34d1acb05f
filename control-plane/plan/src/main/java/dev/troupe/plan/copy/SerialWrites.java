package dev.troupe.plan.copy;

import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.object.ObjectClient;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.object.WriteResponse;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Sends one write after the other, so that a plan never asks webhooks and policies about many objects at once. */
final class SerialWrites implements ObjectClient {
    private final ObjectClient next;
    private final WorkLoop loop;
    private CompletionStage<Boolean> last = CompletableFuture.completedFuture(true);

    SerialWrites(ObjectClient next, WorkLoop loop) {
        this.next = next;
        this.loop = loop;
    }

    @Override
    public CompletionStage<StoredObject> get(ResourceKey key) {
        return next.get(key);
    }

    @Override
    public synchronized CompletionStage<WriteResponse> write(WriteRequest request) {
        CompletionStage<WriteResponse> written = loop.await(last.thenComposeAsync(_ -> next.write(request), loop));
        last = written.handle((_, _) -> true);
        return written;
    }
}
