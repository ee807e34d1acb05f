package dev.troupe.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import org.jspecify.annotations.Nullable;

/**
 * The two fields of a claim that name the content of its new volume. {@code dataSourceRef} replaces {@code dataSource}, and
 * clients may know only one of them.
 */
public final class ClaimDataSources {
    private static final String OLD = "dataSource";
    private static final String NEW = "dataSourceRef";

    private ClaimDataSources() {}

    /**
     * Removes what this version of the API ignores, and gives both fields the same value.
     *
     * @param before the spec that is replaced; null for a new claim
     */
    public static void normalize(ObjectNode spec, @Nullable JsonNode before) {
        boolean hadNew = before != null && before.hasNonNull(NEW);
        boolean hadAny = hadNew || (before != null && before.hasNonNull(OLD));
        // Sources in other namespaces are an alpha feature.
        if (!hadNew && !Json.text(spec.path(NEW), "namespace").isEmpty()) {
            spec.remove(NEW);
        }
        if (!hadAny && !spec.hasNonNull(NEW) && !isClaimOrSnapshot(spec.path(OLD))) {
            spec.remove(OLD);
        }
        mirror(spec);
    }

    /** Copies the one field that is set to the other. */
    public static void mirror(ObjectNode spec) {
        if (spec.hasNonNull(OLD) && !spec.hasNonNull(NEW)) {
            spec.set(NEW, spec.get(OLD).deepCopy());
        } else if (spec.get(NEW) instanceof ObjectNode source
                && !spec.hasNonNull(OLD)
                && Json.text(source, "namespace").isEmpty()) {
            spec.set(OLD, source.deepCopy().without("namespace"));
        }
    }

    private static boolean isClaimOrSnapshot(JsonNode source) {
        String group = Json.text(source, "apiGroup");
        return switch (Json.text(source, "kind")) {
            case "PersistentVolumeClaim" -> group.isEmpty();
            case "VolumeSnapshot" -> group.equals("snapshot.storage.k8s.io");
            default -> false;
        };
    }
}
