package dev.troupe.apiserver.verb;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Json;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.validation.ObjectWarnings;
import dev.troupe.apiserver.render.ResponseSerializer;
import dev.troupe.apiserver.request.DeleteParameters;
import dev.troupe.authorization.Authorizer;
import dev.troupe.httpserver.Answer;
import dev.troupe.protocol.object.ObjectClient;
import dev.troupe.protocol.object.UnreadableObjects;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.object.WriteResponse;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** Deletes one object. */
public final class DeleteVerb implements AnsweringVerb {
    /** Kinds for which the response is the last state; for others it is a Status. */
    private static final Set<String> RETURN_OBJECT = Set.of(
            Resources.CSI_DRIVERS,
            Resources.CSI_NODES,
            Resources.NAMESPACES,
            Resources.PERSISTENT_VOLUME_CLAIMS,
            Resources.PERSISTENT_VOLUMES,
            Resources.PODS,
            Resources.RESOURCE_QUOTAS,
            Resources.SERVICE_ACCOUNTS,
            Resources.SERVICES,
            Resources.STORAGE_CLASSES,
            Resources.VOLUME_ATTACHMENTS,
            Resources.VOLUME_ATTRIBUTES_CLASSES,
            "deviceclasses.resource.k8s.io",
            Resources.DEVICE_TAINT_RULES,
            "podtemplates",
            "resourceclaims.resource.k8s.io",
            "resourceclaimtemplates.resource.k8s.io",
            "resourceslices.resource.k8s.io");

    private final VerbDependencies dependencies;
    private final Authorizer authorizer;
    private final ObjectClient withoutAdmission;

    /** @param withoutAdmission deletes objects that cannot be read, about which webhooks and policies cannot be asked */
    public DeleteVerb(VerbDependencies dependencies, Authorizer authorizer, ObjectClient withoutAdmission) {
        this.dependencies = dependencies;
        this.authorizer = authorizer;
        this.withoutAdmission = withoutAdmission;
    }

    @Override
    public CompletionStage<Answer> answer(ApiRequest request) {
        ResourceKey key = request.key();
        KindDefinition kind = request.resource().kind();
        ResponseSerializer serializer = dependencies
                .renderers()
                .choose(request.resource(), request.headers().accept(), request.query(), request.caller());
        return clientFor(request)
                .write(deletion(dependencies, request, parameters(dependencies, request), key))
                .thenApplyAsync(
                        written -> {
                            boolean gone = written.outcome() == WriteResponse.Outcome.DELETED;
                            Answer answer = gone && !RETURN_OBJECT.contains(kind.resource())
                                    ? Answer.json(200, success(kind, written))
                                    : Answer.json(200, serializer.object(written.object()));
                            return answer.withWarnings(written.warnings());
                        },
                        dependencies.converting(request.resource()));
    }

    private ObjectClient clientFor(ApiRequest request) {
        if (!dependencies.feed().unreadable().contains(request.key())) {
            return dependencies.objects();
        }
        if (!authorizer.isAdministrator(request.caller())) {
            throw ApiException.forbidden(request.key(), UnreadableObjects.problem(request.key()));
        }
        return withoutAdmission;
    }

    /** The deletion of {@code key} with the options of the request. */
    static WriteRequest.Delete deletion(
            VerbDependencies dependencies, ApiRequest request, DeleteParameters parameters, ResourceKey key) {
        WriteOptions options = request.writeOptions(
                "DeleteOptions", false, dependencies.clock().instant());
        if (parameters.dryRun()) {
            options = options.asDryRun();
        }
        return new WriteRequest.Delete(
                key,
                parameters.gracePeriodSeconds(),
                parameters.propagation(),
                parameters.uid(),
                parameters.resourceVersion(),
                options);
    }

    /** Reads the options, and warns of them even if nothing is deleted. */
    static DeleteParameters parameters(VerbDependencies dependencies, ApiRequest request) {
        DeleteParameters parameters = DeleteParameters.read(
                request.query(), request.body(), request.headers().contentType(), dependencies.decoder());
        request.bodyWarnings().accept(ObjectWarnings.delete(request.resource().kind(), parameters.propagation()));
        return parameters;
    }

    private static ObjectNode success(KindDefinition kind, WriteResponse written) {
        ObjectNode status = Json.object().put("kind", "Status").put("apiVersion", "v1");
        status.putObject("metadata");
        status.put("status", "Success");
        ObjectNode details = status.putObject("details");
        details.put("name", written.object().key().name());
        if (!kind.group().isEmpty()) {
            details.put("group", kind.group());
        }
        details.put("kind", kind.plural());
        details.put("uid", written.object().header().uid());
        return status;
    }
}
