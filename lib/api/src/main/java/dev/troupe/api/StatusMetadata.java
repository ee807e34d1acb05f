package dev.troupe.api;

import java.util.List;

/**
 * The metadata that a write of the status cannot change. As in Kubernetes, this depends on the kind: the older ones let
 * labels, annotations and finalizers through, and their controllers use that. Unlike there, no kind lets owners through:
 * the garbage collector would delete an object whose owner does not exist.
 */
public final class StatusMetadata {
    private static final List<String> ALL = List.of("labels", "annotations", "finalizers", "ownerReferences");

    private StatusMetadata() {}

    /** The names of the fields in {@code metadata} that keep their values, besides those that only the cluster sets. */
    public static List<String> protectedFields(KindDefinition kind) {
        return kind.isCustom() ? ALL : kind.fields().keptByStatus();
    }
}
