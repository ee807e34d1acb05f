package dev.troupe.expression;

import java.util.Optional;

/** What the sender of a request may do, for the variable {@code authorizer} of expressions. */
public interface Permissions {

    /** Returns empty if the request is allowed, and otherwise the reason, which may be an empty text. */
    Optional<String> refusal(Access access);

    /** The permissions of a service account. */
    Permissions ofServiceAccount(String namespace, String name);

    /**
     * A request.
     *
     * @param verb the verb as roles name it, or the HTTP method in lower case for a path
     * @param path the path of a non-resource request, or empty for a resource
     */
    record Access(
            String verb,
            String path,
            String group,
            String resource,
            String subresource,
            String namespace,
            String name) {}
}
