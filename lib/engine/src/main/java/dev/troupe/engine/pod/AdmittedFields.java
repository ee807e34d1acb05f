package dev.troupe.engine.pod;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.defaults.AppArmorAnnotations;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The fields in a pod's spec that admission set at its creation, and the pod's own resources, which older clients do not
 * know. Clients that update the pod may omit them: omitted fields keep their values, and others are validated as any other
 * change.
 */
final class AdmittedFields {
    private static final List<String> FIELDS = List.of(
            "serviceAccountName",
            "serviceAccount",
            "imagePullSecrets",
            "priority",
            "preemptionPolicy",
            "overhead",
            "resources");
    private static final String TOLERATIONS = "tolerations";
    private static final List<String> TAINTS =
            List.of("node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable");

    private AdmittedFields() {}

    static void keep(ObjectNode current, ObjectNode next) {
        JsonNode before = current.path("spec");
        ObjectNode spec = Json.child(next, "spec");
        for (String field : FIELDS) {
            if (before.has(field) && isAbsent(spec.path(field))) {
                spec.set(field, before.path(field));
            }
        }
        boolean profiles = before.path("containers").valueStream().anyMatch(AdmittedFields::hasProfile)
                || before.path("initContainers").valueStream().anyMatch(AdmittedFields::hasProfile);
        if (profiles) {
            AppArmorAnnotations.fill(next);
        }
        boolean ofClass = before.hasNonNull("runtimeClassName");
        if (ofClass) {
            nodeSelector(before, spec);
        }
        Set<List<String>> tolerated = new HashSet<>();
        spec.path(TOLERATIONS).forEach(toleration -> tolerated.add(taint(toleration)));
        for (JsonNode toleration : before.path(TOLERATIONS)) {
            if ((ofClass || isFilledIn(toleration)) && tolerated.add(taint(toleration))) {
                tolerations(spec).add(toleration);
            }
        }
    }

    /** A RuntimeClass adds labels to those of the pod's author. */
    private static void nodeSelector(JsonNode before, ObjectNode spec) {
        for (Map.Entry<String, JsonNode> label : before.path("nodeSelector").properties()) {
            ObjectNode selector = Json.child(spec, "nodeSelector");
            if (!selector.has(label.getKey())) {
                selector.set(label.getKey(), label.getValue());
            }
        }
    }

    private static boolean hasProfile(JsonNode container) {
        return container.path("securityContext").has("appArmorProfile");
    }

    private static boolean isAbsent(JsonNode value) {
        return value.isMissingNode()
                || value.isNull()
                || value.isTextual() && value.textValue().isEmpty()
                || value.isArray() && value.isEmpty();
    }

    private static ArrayNode tolerations(ObjectNode spec) {
        return spec.get(TOLERATIONS) instanceof ArrayNode present ? present : spec.putArray(TOLERATIONS);
    }

    private static boolean isFilledIn(JsonNode toleration) {
        return TAINTS.contains(Json.text(toleration, "key"))
                && Json.text(toleration, "operator").equals("Exists")
                && Json.text(toleration, "effect").equals("NoExecute");
    }

    private static List<String> taint(JsonNode toleration) {
        return List.of(Json.text(toleration, "key"), Json.text(toleration, "effect"));
    }
}
