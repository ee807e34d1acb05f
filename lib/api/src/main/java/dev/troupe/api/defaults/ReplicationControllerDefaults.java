package dev.troupe.api.defaults;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

/** Defaults of ReplicationControllers: the selector and the labels are those of the pod template. */
final class ReplicationControllerDefaults {
    private ReplicationControllerDefaults() {}

    static void apply(ObjectNode controller) {
        ObjectNode spec = TreeDefaults.child(controller, "spec");
        TreeDefaults.number(spec, "replicas", 1);
        if (!(spec.get("template") instanceof ObjectNode template)) {
            return; // validation reports it
        }
        WorkloadDefaults.template(spec);
        JsonNode labels = template.path("metadata").path("labels");
        if (labels.isObject() && !labels.isEmpty()) {
            copyUnlessPresent(labels, spec, "selector");
            copyUnlessPresent(labels, TreeDefaults.child(controller, "metadata"), "labels");
        }
    }

    private static void copyUnlessPresent(JsonNode labels, ObjectNode parent, String field) {
        if (parent.path(field).isEmpty()) {
            parent.set(field, labels.deepCopy());
        }
    }
}
