package dev.troupe.apiserver.verb;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.Warnings;
import dev.troupe.api.codec.ObjectDecoder;
import dev.troupe.api.codec.ValueCount;
import dev.troupe.apiserver.render.ResponseSerializer;
import dev.troupe.apiserver.resource.ServedResource;
import dev.troupe.authorization.Authorizer;
import dev.troupe.httpserver.Answer;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.object.WriteResponse;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Replaces an object or one of its subresources. */
public final class UpdateVerb implements AnsweringVerb {
    /** As in Kubernetes, an update of these kinds creates a missing object. */
    private static final Set<String> CREATED_IF_MISSING = Set.of(
            Resources.CLUSTER_ROLE_BINDINGS,
            Resources.CLUSTER_ROLES,
            Resources.ENDPOINTS,
            Resources.EVENTS,
            Resources.LEASES,
            Resources.LIMIT_RANGES,
            Resources.ROLE_BINDINGS,
            Resources.ROLES,
            Resources.RUNTIME_CLASSES,
            Resources.SERVICES);

    private final VerbDependencies dependencies;
    private final Authorizer authorizer;

    /** @param authorizer tells who may also create objects */
    public UpdateVerb(VerbDependencies dependencies, Authorizer authorizer) {
        this.dependencies = dependencies;
        this.authorizer = authorizer;
    }

    /** An object that is stored with too many values must still take a status, and lose its finalizers. */
    @Override
    public void checkValues(ApiRequest request, int values) {
        int stored = dependencies
                .feed()
                .find(request.key())
                .map(object -> ValueCount.of(object.body()))
                .orElse(0);
        ValueCount.check(values - stored);
    }

    @Override
    public CompletionStage<Answer> answer(ApiRequest request) {
        ServedResource resource = request.resource();
        ResourceKey key = request.key();
        ResponseSerializer serializer = dependencies
                .renderers()
                .choose(resource, request.headers().accept(), request.query(), request.caller());
        WriteOptions options = request.writeOptions(
                "UpdateOptions", false, dependencies.clock().instant());
        ObjectDecoder.Decoded decoded = decode(request, options);
        ObjectNode object = resource.conversion().toWritten(decoded.object());
        String subresource = request.info().subresource();
        CompletionStage<WriteResponse> updated =
                dependencies.objects().write(new WriteRequest.Update(key, subresource, object, options));
        if (subresource.isEmpty() && CREATED_IF_MISSING.contains(key.resource())) {
            updated = updated.exceptionallyCompose(failure ->
                    is(failure, "NotFound") ? create(request, options) : CompletableFuture.failedFuture(failure));
        }
        return updated.thenApplyAsync(
                written ->
                        answer(serializer, written).withWarnings(Warnings.join(decoded.warnings(), written.warnings())),
                dependencies.converting(resource));
    }

    private static ObjectDecoder.Decoded decode(ApiRequest request, WriteOptions options) {
        ObjectDecoder.Decoded decoded = Bodies.decode(request, options.fieldValidation());
        Bodies.checkName(decoded.object(), request.info());
        Bodies.placeInNamespace(
                decoded.object(), request.info(), request.resource().kind().namespaced());
        return decoded;
    }

    /** Decodes the body again, because the receiver of a write may change its tree. */
    private ObjectNode object(ApiRequest request, WriteOptions options) {
        return request.resource()
                .conversion()
                .toWritten(decode(request, options).object());
    }

    private CompletionStage<WriteResponse> create(ApiRequest request, WriteOptions options) {
        ResourceKey key = request.key();
        return CompletableFuture.supplyAsync(() -> newObject(request, options), dependencies.workers())
                .thenCompose(object -> dependencies.objects().write(new WriteRequest.Create(key, object, options)))
                .exceptionallyComposeAsync(
                        failure -> is(failure, "AlreadyExists") // another client was faster
                                ? dependencies
                                        .objects()
                                        .write(new WriteRequest.Update(key, "", object(request, options), options))
                                : CompletableFuture.failedFuture(failure),
                        dependencies.workers());
    }

    /** @throws ApiException 409 if the client means a certain object, 403 if it may not create one */
    private ObjectNode newObject(ApiRequest request, WriteOptions options) {
        ObjectNode object = object(request, options);
        String uid = Json.text(Bodies.metadata(object), "uid");
        if (!uid.isEmpty()) {
            throw ApiException.conflict(
                    request.key(), "Precondition failed: UID in precondition: " + uid + ", UID in object meta: ");
        }
        authorizer.check(request.caller(), request.info().as("create"), request.query());
        Bodies.metadata(object).remove("resourceVersion");
        return object;
    }

    private static boolean is(Throwable failure, String reason) {
        return Failures.cause(failure) instanceof ApiException refusal
                && refusal.reason().equals(reason);
    }

    /** 201 if the write created the object, else 200. */
    static Answer answer(ResponseSerializer serializer, WriteResponse written) {
        int code = written.outcome() == WriteResponse.Outcome.CREATED ? 201 : 200;
        return Answer.json(code, serializer.object(written.object()));
    }
}
