package dev.troupe.apiserver.verb;

import dev.troupe.api.ApiException;
import dev.troupe.api.Failures;
import dev.troupe.api.ResourceKey;
import dev.troupe.apiserver.render.ResponseSerializer;
import dev.troupe.apiserver.request.ListParameters;
import dev.troupe.httpserver.Answer;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.object.ObjectClient;
import dev.troupe.protocol.object.StoredObject;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** Reads one object: its newest state, or from this node's memory if the request names a revision other than 0. */
public final class GetVerb implements AnsweringVerb {
    private static final int NOT_FOUND = 404;
    private static final int NEWEST_STATE_TIMEOUT_MILLIS = 1000;

    private final VerbDependencies dependencies;

    public GetVerb(VerbDependencies dependencies) {
        this.dependencies = dependencies;
    }

    @Override
    public CompletionStage<Answer> answer(ApiRequest request) {
        ResponseSerializer serializer = dependencies
                .renderers()
                .choose(request.resource(), request.headers().accept(), request.query(), request.caller());
        return read(dependencies, request)
                .thenCompose(object -> CompletableFuture.supplyAsync(
                        () -> Answer.json(200, serializer.object(object)),
                        object.isLarge() ? dependencies.workers() : dependencies.converting(request.resource())));
    }

    /** Reads the object with the requested revision. */
    static CompletionStage<StoredObject> read(VerbDependencies dependencies, ApiRequest request) {
        ResourceKey key = request.key();
        String version = request.query().text("resourceVersion");
        if (version.isEmpty()) {
            return dependencies.objects().get(key);
        }
        long revision = ListParameters.revision(version, request.resource().kind());
        if (revision == 0) {
            return readAnyVersion(dependencies.objects(), dependencies.feed(), key);
        }
        return ResourceVersionWait.reach(dependencies.feed(), revision)
                .thenApply(_ -> dependencies.feed().require(key));
    }

    /**
     * Reads the newest state if that is available soon, and otherwise this node's memory. Kubernetes allows any version
     * here, but its own clients expect to see the write that they have just made, which this node may not have applied yet.
     */
    static CompletionStage<StoredObject> readAnyVersion(ObjectClient objects, ChangeFeed feed, ResourceKey key) {
        return objects.get(key)
                .toCompletableFuture()
                .copy()
                .orTimeout(NEWEST_STATE_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                .exceptionally(failure -> {
                    if (Failures.cause(failure) instanceof ApiException refusal && refusal.code() == NOT_FOUND) {
                        throw refusal;
                    }
                    return feed.require(key);
                });
    }
}
