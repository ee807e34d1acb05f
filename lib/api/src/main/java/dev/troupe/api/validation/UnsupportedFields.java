package dev.troupe.api.validation;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.FieldError;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Pod fields of Kubernetes that Troupe does not support. They are refused, since ignoring them would change the pod's
 * behaviour. {@code docs/fields.md} lists all fields.
 */
final class UnsupportedFields {
    private UnsupportedFields() {}

    /** Unsupported fields in a new object. */
    static List<FieldError> check(KindDefinition kind, JsonNode object) {
        List<String> template = kind.fields().podTemplate();
        if (template == null) {
            return List.of();
        }
        JsonNode pod = object;
        Path path = Path.ROOT;
        for (int i = 0; i < template.size(); i++) {
            pod = Fields.object(pod, template.get(i));
            path = path.child(template.get(i));
        }
        return pod(Fields.object(pod, "spec"), template.isEmpty() ? Path.SPEC : path.child("spec"));
    }

    /** As {@link #check}, but an existing object may keep its fields. */
    static List<FieldError> added(KindDefinition kind, JsonNode old, JsonNode next) {
        List<FieldError> refusals = check(kind, next);
        if (refusals.isEmpty()) {
            return refusals;
        }
        List<FieldError> added = new ArrayList<>(refusals);
        added.removeAll(check(kind, old));
        return added;
    }

    private static List<FieldError> pod(JsonNode spec, Path path) {
        Errors errors = new Errors();
        for (String list : List.of("initContainers", "containers", "ephemeralContainers")) {
            int i = 0;
            for (JsonNode container : Fields.list(spec, list)) {
                container(container, path.child(list).index(i++), errors);
            }
        }
        return errors.toList();
    }

    private static void container(JsonNode container, Path path, Errors errors) {
        if (!Fields.list(container, "restartPolicyRules").isEmpty()) {
            errors.forbidden(
                    path.child("restartPolicyRules"), "this cluster restarts containers by the pod's policy only");
        }
        int i = 0;
        for (JsonNode variable : Fields.list(container, "env")) {
            Path at = path.child("env").index(i++).child("valueFrom").child("fileKeyRef");
            if (Fields.has(Fields.object(variable, "valueFrom"), "fileKeyRef")) {
                errors.forbidden(at, "this cluster reads no variables from files");
            }
        }
    }
}
