package dev.troupe.customresource.definition;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.customresource.value.GoValues;
import org.jspecify.annotations.Nullable;

/**
 * Whether the API of a definition in one of Kubernetes' own groups was reviewed, as an annotation says.
 *
 * @param reason the reason in the condition {@code KubernetesAPIApprovalPolicyConformant}
 */
public record ApiApproval(boolean isApproved, String reason, String message) {
    public static final String ANNOTATION = "api-approved.kubernetes.io";

    private static final String MISSING = "protected groups must have approval annotation \"" + ANNOTATION + '"';
    private static final String PROPOSAL = ", see https://github.com/kubernetes/enhancements/pull/1111";

    /** Returns the approval of a definition, or null if it is in another group and so needs none. */
    public static @Nullable ApiApproval of(JsonNode definition) {
        String group = "." + Json.text(definition.path("spec"), "group");
        if (!group.endsWith(".k8s.io") && !group.endsWith(".kubernetes.io")) {
            return null;
        }
        String note = note(definition);
        if (note.isEmpty()) {
            return new ApiApproval(false, "MissingAnnotation", MISSING + PROPOSAL);
        }
        if (note.startsWith("unapproved")) {
            return new ApiApproval(false, "UnapprovedAnnotation", "not approved: " + GoValues.quote(note));
        }
        return note.matches("[A-Za-z][A-Za-z0-9+.-]*://[^/\\s]+(?:/\\S*)?")
                ? new ApiApproval(true, "ApprovedAnnotation", "approved in " + note)
                : new ApiApproval(
                        false,
                        "InvalidAnnotation",
                        MISSING + " with either a URL or a reason starting with \"unapproved\"" + PROPOSAL);
    }

    static String note(JsonNode definition) {
        return Json.text(definition.path("metadata").path("annotations"), ANNOTATION);
    }
}
