package dev.troupe.apiserver.verb;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Warnings;
import dev.troupe.api.codec.ObjectDecoder;
import dev.troupe.apiserver.http.Answer;
import dev.troupe.apiserver.render.ResponseSerializer;
import dev.troupe.apiserver.resource.ServedResource;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.object.WriteResponse;
import java.util.concurrent.CompletionStage;

/** Replaces an object or one of its subresources. */
public final class UpdateVerb implements AnsweringVerb {
    private final VerbDependencies services;

    public UpdateVerb(VerbDependencies services) {
        this.services = services;
    }

    @Override
    public CompletionStage<Answer> answer(ApiRequest request) {
        ServedResource resource = request.resource();
        ResourceKey key = request.key();
        ResponseSerializer renderer =
                services.renderers().choose(resource, request.headers().accept(), request.query(), request.caller());
        WriteOptions options =
                request.writeOptions("UpdateOptions", false, services.clock().instant());
        ObjectDecoder.Decoded decoded = Bodies.decode(request, options.fieldValidation());
        Bodies.checkName(decoded.object(), request.info());
        Bodies.placeInNamespace(
                decoded.object(), request.info(), resource.kind().namespaced());
        ObjectNode object = resource.conversion().toStored(decoded.object());
        return services.objects()
                .write(new WriteRequest.Update(key, request.info().subresource(), object, options))
                .thenApplyAsync(
                        written -> answer(renderer, written)
                                .withWarnings(Warnings.join(decoded.warnings(), written.warnings())),
                        services.converting(resource));
    }

    /** 201 if the write created the object, else 200. */
    static Answer answer(ResponseSerializer renderer, WriteResponse written) {
        int code = written.outcome() == WriteResponse.Outcome.CREATED ? 201 : 200;
        return Answer.json(code, renderer.object(written.object()));
    }
}
