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
        if (kind.custom() != null) {
            return ALL;
        }
        return switch (kind.resource()) {
            case Resources.DEPLOYMENTS -> List.of("labels", "ownerReferences");
            case Resources.API_SERVICES,
                    Resources.FLOW_SCHEMAS,
                    Resources.PRIORITY_LEVEL_CONFIGURATIONS,
                    Resources.SERVICE_CIDRS,
                    Resources.VALIDATING_POLICIES,
                    Resources.VOLUME_ATTACHMENTS,
                    "resourceclaims.resource.k8s.io" -> ALL;
            default -> List.of("ownerReferences");
        };
    }
}
