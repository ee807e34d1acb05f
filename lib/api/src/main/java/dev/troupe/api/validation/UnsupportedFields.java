package dev.troupe.api.validation;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.FieldError;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.Resources;
import dev.troupe.api.validation.batch.JobTemplates;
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
        JsonNode content = Fields.object(object, "spec");
        return switch (kind.resource()) {
            case Resources.PODS -> pod(content, Path.SPEC);
            case Resources.REPLICA_SETS,
                    Resources.DEPLOYMENTS,
                    Resources.REPLICATION_CONTROLLERS,
                    Resources.DAEMON_SETS,
                    Resources.STATEFUL_SETS ->
                pod(
                        Fields.object(Fields.object(content, "template"), "spec"),
                        Path.SPEC.child("template").child("spec"));
            case Resources.JOBS, Resources.CRON_JOBS -> pod(JobTemplates.pod(object), JobTemplates.path(object));
            case "podtemplates" ->
                pod(Fields.object(Fields.object(object, "template"), "spec"), Path.TEMPLATE.child("spec"));
            default -> List.of();
        };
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
        if (!Fields.list(spec, "resourceClaims").isEmpty()) {
            errors.forbidden(path.child("resourceClaims"), "this cluster has no devices that pods could claim");
        }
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
