package dev.troupe.admission;

import dev.troupe.protocol.object.WriteRequest;

/** Receives what admission notes about a request for the audit log. Must not block. */
@FunctionalInterface
public interface AuditAnnotations {
    /** Drops all annotations, for a server without an audit log. */
    AuditAnnotations NONE = (request, key, value) -> {};

    /**
     * @param request its {@link WriteRequest#options} are the same object as in the API request
     * @param key the annotation's key as in Kubernetes, such as {@code pod-security.kubernetes.io/audit-violations}
     */
    void add(WriteRequest request, String key, String value);
}
