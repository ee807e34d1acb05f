package dev.troupe.apiserver.verb;

import dev.troupe.api.ApiException;
import dev.troupe.api.ResourceKey;
import dev.troupe.apiserver.render.ResponseSerializer;
import dev.troupe.apiserver.request.ListParameters;
import dev.troupe.httpserver.Answer;
import dev.troupe.protocol.object.StoredObject;
import java.util.concurrent.CompletionStage;

/** Reads one object: from its entity, or from this node's memory if the request contains a revision. */
public final class GetVerb implements AnsweringVerb {
    private final VerbDependencies services;

    public GetVerb(VerbDependencies services) {
        this.services = services;
    }

    @Override
    public CompletionStage<Answer> answer(ApiRequest request) {
        ResponseSerializer renderer = services.renderers()
                .choose(request.resource(), request.headers().accept(), request.query(), request.caller());
        return read(services, request)
                .thenApplyAsync(
                        object -> Answer.json(200, renderer.object(object)), services.converting(request.resource()));
    }

    /** Reads the object with the requested revision. */
    static CompletionStage<StoredObject> read(VerbDependencies services, ApiRequest request) {
        ResourceKey key = request.key();
        String version = request.query().text("resourceVersion");
        if (version.isEmpty()) {
            return services.objects().get(key);
        }
        long revision = ListParameters.revision(version, request.resource().kind());
        return ResourceVersionWait.reach(services.feed(), revision)
                .thenApply(reached -> services.feed().find(key).orElseThrow(() -> ApiException.notFound(key)));
    }
}
