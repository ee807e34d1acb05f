package dev.troupe.admission.dynamic;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Json;
import dev.troupe.api.Resources;
import dev.troupe.api.schema.EmptyParts;
import dev.troupe.protocol.object.UserInfo;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What webhooks and policies learn about a request. The trees are shared and must not be changed.
 *
 * @param types the versions of the resource; first that of the objects, which for a custom kind is the one that the request names
 * @param subresource the subresource, or empty for the object itself
 * @param namespace the object's namespace, which for a Namespace is its own name; empty for other cluster-scoped
 *     objects
 * @param object the object after the request; null for deletions
 * @param oldObject the object before the request; null if there is none
 * @param options the request's options, as {@code CreateOptions}
 */
public record AdmissionAttributes(
        AdmissionOperation operation,
        List<ResourceType> types,
        String subresource,
        String namespace,
        String name,
        UserInfo caller,
        boolean dryRun,
        @Nullable ObjectNode object,
        @Nullable ObjectNode oldObject,
        ObjectNode options) {

    /** The same request with another result. */
    public AdmissionAttributes with(ObjectNode changed) {
        return new AdmissionAttributes(
                operation, types, subresource, namespace, name, caller, dryRun, changed, oldObject, options);
    }

    /** The type that the client has named. */
    public ResourceType requested() {
        return types.getFirst();
    }

    /** Whether the request is for a Namespace itself. */
    public boolean isNamespace() {
        return requested().group().isEmpty() && requested().resource().equals(Resources.NAMESPACES);
    }

    /** The answer to a request that is not allowed. */
    public ApiException forbidden(String why) {
        return refusal(403, "Forbidden", resource() + " \"" + name + "\" is forbidden: " + why, List.of());
    }

    /** An error that names the object of the request. */
    public ApiException refusal(int code, String reason, String message, List<ApiException.Cause> causes) {
        return new ApiException(
                code, reason, message, requested().group(), requested().resource(), name, causes, 0);
    }

    /** {@code configmaps} or {@code deployments.apps}. */
    public String resource() {
        return requested().key();
    }

    /** The object in another version, as clients see it; null if there is none. */
    public static @Nullable ObjectNode as(ResourceType type, @Nullable ObjectNode object) {
        EmptyParts parts = EmptyParts.of(type.schema());
        if (object == null) {
            return null;
        }
        boolean hasVersion = Json.text(object, "apiVersion").equals(type.kind().apiVersion());
        return hasVersion && parts == EmptyParts.NONE
                ? object
                : parts.add(type.conversion().fromWritten(object.deepCopy()));
    }

    /**
     * The opposite of {@link #as}.
     *
     * @param before the object that was given to that method
     * @param changed what a webhook or policy has made of its result
     */
    public ObjectNode written(ResourceType type, @Nullable ObjectNode before, ObjectNode changed) {
        EmptyParts parts = EmptyParts.of(type.schema());
        if (before != null && parts != EmptyParts.NONE) {
            parts.removeAdded(type.conversion().fromWritten(before.deepCopy()), changed);
        }
        return requested().conversion().fromWritten(type.conversion().toWritten(changed));
    }

    /**
     * The part of an {@code AdmissionRequest} that describes the request, without its objects.
     *
     * @param matched the version that the webhook or policy asks for
     */
    public ObjectNode describe(ResourceType matched) {
        ObjectNode request = Json.object();
        request.set("kind", matched.kind().toJson());
        request.set("resource", matched.toJson());
        request.set("requestKind", requested().kind().toJson());
        request.set("requestResource", requested().toJson());
        if (!subresource.isEmpty()) {
            request.put("subResource", subresource).put("requestSubResource", subresource);
        }
        if (!name.isEmpty()) {
            request.put("name", name);
        }
        if (!namespace.isEmpty()) {
            request.put("namespace", namespace);
        }
        request.put("operation", operation.name());
        request.set("userInfo", user());
        request.put("dryRun", dryRun);
        request.set("options", options.isEmpty() ? null : options);
        return request;
    }

    private ObjectNode user() {
        ObjectNode user = Json.object().put("username", caller.user());
        if (!caller.uid().isEmpty()) {
            user.put("uid", caller.uid());
        }
        ArrayNode groups = user.putArray("groups");
        caller.groups().forEach(groups::add);
        if (!caller.extra().isEmpty()) {
            ObjectNode extra = user.putObject("extra");
            caller.extra().forEach((key, values) -> values.forEach(extra.withArray(key)::add));
        }
        return user;
    }
}
