package dev.troupe.protocol.object;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.Kinds;
import dev.troupe.api.ResourceKey;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Objects whose row cannot be decoded (ADR 162). A placeholder takes the place of such an object in the history and in its
 * entity. It has only a name, and a uid that no real object can have, because clients do not choose uids.
 */
public final class UnreadableObjects {
    private static final String UID = "unreadable";
    private static final String REASON = "StorageReadError";
    private static final int INTERNAL_ERROR = 500;

    private UnreadableObjects() {}

    /** A placeholder where the kinds of the cluster are not known. */
    public static StoredObject placeholder(ResourceKey key) {
        return placeholder(key, Kinds.builtIn().find(key.resource()));
    }

    /** @param kind null if it is not known */
    public static StoredObject placeholder(ResourceKey key, @Nullable KindDefinition kind) {
        ObjectNode tree = Json.object()
                .put("apiVersion", kind == null ? "v1" : kind.apiVersion())
                .put("kind", kind == null ? "Unknown" : kind.kind());
        ObjectNode metadata = tree.putObject("metadata").put("name", key.name()).put("uid", UID);
        if (!key.namespace().isEmpty()) {
            metadata.put("namespace", key.namespace());
        }
        return StoredObject.of(key, tree);
    }

    public static boolean isPlaceholder(StoredObject object) {
        return isPlaceholder(object.header().uid());
    }

    public static boolean isPlaceholder(String uid) {
        return uid.equals(UID);
    }

    /** The answer to a request that needs the object. Its reason is that of Kubernetes. */
    public static ApiException refusal(ResourceKey key) {
        return new ApiException(INTERNAL_ERROR, REASON, problem(key), "", "", "", List.of(), 0);
    }

    /** Whether a request has failed with a {@link #refusal}. */
    public static boolean isRefusal(Throwable failure) {
        return Failures.cause(failure) instanceof ApiException refusal
                && refusal.reason().equals(REASON);
    }

    /** For messages. */
    public static String problem(ResourceKey key) {
        String namespace = key.namespace().isEmpty() ? "" : " in the namespace " + key.namespace();
        String remedy = TroupeState.contains(key)
                ? "It has Troupe's own keys or revocations, so restore a backup rather than delete it"
                : "An administrator can delete it with kubectl";
        return key.resource() + '/' + key.name() + namespace + " is stored, but cannot be read. " + remedy;
    }
}
