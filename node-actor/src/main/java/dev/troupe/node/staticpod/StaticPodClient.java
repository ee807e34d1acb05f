package dev.troupe.node.staticpod;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.patch.MergePatch;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.node.plan.Pods;
import dev.troupe.protocol.object.ObjectClient;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.object.WriteResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** Sends what a worker writes about a static pod to the store, and all other requests to the cluster. The uid decides. */
record StaticPodClient(ObjectClient cluster, StaticPodStore store, Executor blocking) implements ObjectClient {

    @Override
    public CompletionStage<StoredObject> get(ResourceKey key) {
        return cluster.get(key);
    }

    @Override
    public CompletionStage<WriteResponse> write(WriteRequest request) {
        ResourceKey key = request.key();
        if (!key.resource().equals(Resources.PODS)
                || store.all().stream().noneMatch(pod -> pod.key().equals(key))) {
            return cluster.write(request);
        }
        if (request instanceof WriteRequest.Delete delete
                && delete.uid() instanceof String uid
                && Pods.isStaticUid(uid)) {
            return local(WriteResponse.Outcome.DELETED, () -> store.remove(key, uid));
        }
        if (request instanceof WriteRequest.Patch patch && Json.read(patch.body()) instanceof ObjectNode body) {
            String uid = ObjectMetaView.of(body).uid();
            if (Pods.isStaticUid(uid)) {
                body.retain("status");
                return local(
                        WriteResponse.Outcome.CHANGED,
                        () -> store.change(
                                key,
                                uid,
                                pod -> pod.with(StoredObject.of(
                                        key, MergePatch.apply(pod.object().tree(), body)))));
            }
        }
        return cluster.write(request);
    }

    private CompletionStage<WriteResponse> local(WriteResponse.Outcome outcome, Supplier<StoredObject> change) {
        return CompletableFuture.supplyAsync(() -> new WriteResponse(change.get(), outcome, List.of()), blocking);
    }
}
