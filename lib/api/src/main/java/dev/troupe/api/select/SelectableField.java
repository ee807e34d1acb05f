package dev.troupe.api.select;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.Resources;
import org.jspecify.annotations.Nullable;

/**
 * A field that selectors may use, and how to read its text from an object.
 *
 * @param name the name in selectors
 * @param path the names of the fields from the root
 * @param absent the value of an absent field in comparisons, as Kubernetes' Go structs print it
 */
record SelectableField(String name, String[] path, String absent) {

    static SelectableField of(KindDefinition kind, String name) {
        if (!name.equals("metadata.name")
                && !name.equals("metadata.namespace")
                && !kind.selectableFields().contains(name)
                && sameField(kind, name) == null) {
            throw ApiException.badRequest(unknown(kind, name));
        }
        String same = sameField(kind, name);
        String canonical = same == null ? name : same;
        return new SelectableField(canonical, canonical.split("\\.", -1), absent(canonical));
    }

    /** Kubernetes words this error differently for some kinds. */
    private static String unknown(KindDefinition kind, String name) {
        if (kind.selectableFields().isEmpty()) {
            return Requirement.quoted(name)
                    + " is not a known field selector: only \"metadata.name\", \"metadata.namespace\"";
        }
        return switch (kind.resource()) {
            case Resources.JOBS -> "field label " + Requirement.quoted(name) + " not supported for Job";
            case "resourceslices.resource.k8s.io" ->
                "field label not supported for " + kind.apiVersion() + ", Kind=ResourceSlice: " + name;
            default -> "field label not supported: " + name;
        };
    }

    String read(JsonNode tree) {
        JsonNode value = tree;
        for (String step : path) {
            value = value.path(step);
        }
        if (name.equals("source")) {
            return source(tree);
        }
        return value.isMissingNode() || value.isNull() ? absent : value.asText();
    }

    /** The source of an Event: its component or, in events of the newer format, its controller. */
    private static String source(JsonNode event) {
        String component = event.path("source").path("component").asText("");
        return component.isEmpty() ? event.path("reportingComponent").asText("") : component;
    }

    private static String absent(String name) {
        return switch (name) {
            case "spec.hostNetwork", "spec.unschedulable" -> "false";
            case "status.replicas", "status.succeeded" -> "0";
            default -> "";
        };
    }

    /**
     * The name of the same field in the stored format, null if it has no other: some fields have an old and a new name.
     */
    private static @Nullable String sameField(KindDefinition kind, String name) {
        if (kind.kind().equals("Pod") && name.equals("spec.host")) {
            return "spec.nodeName";
        }
        if (kind.kind().equals("Job") && name.equals("status.successful")) {
            return "status.succeeded";
        }
        if (kind.kind().equals("Event")) {
            if (name.startsWith("regarding.")) {
                String stored = "involvedObject" + name.substring("regarding".length());
                return kind.selectableFields().contains(stored) ? stored : null;
            }
            return name.equals("reportingController") ? "reportingComponent" : null;
        }
        return null;
    }
}
