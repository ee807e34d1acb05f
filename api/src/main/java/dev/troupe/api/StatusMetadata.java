package dev.troupe.api;

import java.util.List;

/**
 * The metadata that a write of the status cannot change. As in Kubernetes, this depends on the kind: the older ones let
 * everything through, and their controllers use that for annotations.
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
            case Resources.PODS -> List.of("ownerReferences");
            case Resources.DEPLOYMENTS -> List.of("labels");
            case Resources.API_SERVICES,
                    Resources.FLOW_SCHEMAS,
                    Resources.PRIORITY_LEVEL_CONFIGURATIONS,
                    Resources.SERVICE_CIDRS,
                    Resources.VALIDATING_POLICIES,
                    Resources.VOLUME_ATTACHMENTS,
                    "resourceclaims.resource.k8s.io" -> ALL;
            default -> List.of();
        };
    }
}
