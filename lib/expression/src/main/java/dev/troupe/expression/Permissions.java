package dev.troupe.expression;

import java.util.Optional;

/** What the sender of a request may do, for the variable {@code authorizer} of expressions. */
public interface Permissions {

    /** Empty if the request is allowed; else the reason, which may be empty. */
    Optional<String> refusal(Access access);

    /** The permissions of a service account. */
    Permissions ofServiceAccount(String namespace, String name);

    /**
     * A request.
     *
     * @param verb as in roles; the HTTP method in lower case for a path
     * @param path empty for a resource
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
