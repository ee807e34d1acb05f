package dev.troupe.apiserver.verb;

import dev.troupe.api.ApiException;
import dev.troupe.api.KindDefinition;
import dev.troupe.apiserver.resource.ServedResource;
import dev.troupe.httpserver.RequestInfo;
import java.util.HashMap;
import java.util.Map;

/** Maps requests to verbs. */
public final class VerbTable {
    private static final String NOT_ALLOWED = "the server does not allow this method on the requested resource";

    /** By subresource and verb. */
    private final Map<String, Map<String, Verb>> verbs = new HashMap<>();

    private final Map<String, Verb> unstored = new HashMap<>();

    /** Sets what serves a verb on a subresource, or on the objects themselves if the subresource is empty. */
    public VerbTable put(String subresource, String verb, Verb serving) {
        verbs.computeIfAbsent(subresource, first -> new HashMap<>()).put(verb, serving);
        return this;
    }

    /** Adds a verb of a resource that is not stored. */
    public VerbTable putUnstored(String resource, Verb serving) {
        unstored.put(resource, serving);
        return this;
    }

    /** @throws ApiException 404 for an unknown resource or subresource, 405 for an unsupported verb */
    public Verb find(RequestInfo info, ServedResource resource) {
        KindDefinition kind = resource.kind();
        if (!info.namespace().isEmpty() && !kind.namespaced()) {
            throw ApiException.noSuchPath();
        }
        if (info.subresource().isEmpty()) {
            checkObject(info, resource);
        } else {
            checkSubresource(info, kind);
        }
        Verb own = unstored.get(kind.resource());
        Verb verb = own != null
                ? own
                : verbs.getOrDefault(info.subresource(), Map.of()).get(info.verb());
        if (verb == null) {
            throw ApiException.methodNotAllowed(NOT_ALLOWED);
        }
        return verb;
    }

    private static void checkObject(RequestInfo info, ServedResource resource) {
        boolean everywhere = resource.kind().namespaced() && info.namespace().isEmpty();
        boolean reads = info.verb().equals("list") || info.verb().equals("watch");
        if (everywhere && !info.name().isEmpty()) {
            throw ApiException.noSuchPath();
        }
        boolean misplaced = everywhere && !reads;
        // As in Kubernetes, only custom objects can be created at their own path. Pekko's lease does that.
        boolean namedCreate = info.verb().equals("create")
                && !info.name().isEmpty()
                && !resource.kind().isCustom();
        boolean nameless = info.name().isEmpty()
                && (info.verb().equals("update") || info.verb().equals("patch"));
        if (misplaced || namedCreate || nameless || !resource.verbs().contains(info.verb())) {
            throw ApiException.methodNotAllowed(NOT_ALLOWED);
        }
    }

    private static void checkSubresource(RequestInfo info, KindDefinition kind) {
        KindDefinition.Subresource subresource = kind.subresource(info.subresource());
        if (subresource == null && kind.isCustom()) {
            throw ApiException.notFound(kind.key(info.namespace(), info.name()));
        }
        if (subresource == null || (kind.namespaced() && info.namespace().isEmpty())) {
            throw ApiException.noSuchPath();
        }
        if (!subresource.verbs().contains(info.verb())) {
            throw ApiException.methodNotAllowed(NOT_ALLOWED);
        }
    }
}
