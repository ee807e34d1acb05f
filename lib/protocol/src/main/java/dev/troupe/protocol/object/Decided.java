package dev.troupe.protocol.object;

/**
 * Marks a write whose sender has decided a request for a custom object in the request's own version. The entity stores the
 * result without judging it by the storage version (ADR 24).
 *
 * @param verb the verb of the request, as the object's history shows it
 * @param subresource the subresource of the request; empty for the object itself
 */
public record Decided(String verb, String subresource) {}
