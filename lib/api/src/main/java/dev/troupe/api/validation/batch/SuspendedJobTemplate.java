package dev.troupe.api.validation.batch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.Json;
import dev.troupe.api.validation.common.Fields;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The fields of a suspended Job's pod template that queue managers may change before they resume the Job. */
final class SuspendedJobTemplate {
    private static final List<String> METADATA = List.of("annotations", "labels");
    private static final List<String> SPEC = List.of("nodeSelector", "tolerations", "schedulingGates");

    private SuspendedJobTemplate() {}

    /** Whether no pod of the template can exist. */
    static boolean isMutable(ObjectNode job) {
        JsonNode status = Fields.object(job, "status");
        return Fields.flag(Fields.object(job, "spec"), "suspend")
                && (!Fields.has(status, "startTime") || Conditions.isTrue(job, "Suspended"))
                && Fields.number(status, "active") == 0;
    }

    /** The old template with the changes in {@code next} that are allowed. */
    static ObjectNode withAllowedChanges(ObjectNode old, JsonNode next) {
        ObjectNode allowed = old.deepCopy();
        ObjectNode metadata = Json.child(allowed, "metadata");
        METADATA.forEach(
                field -> set(metadata, field, Fields.object(next, "metadata").get(field)));
        ObjectNode spec = Json.child(allowed, "spec");
        JsonNode nextSpec = Fields.object(next, "spec");
        SPEC.forEach(field -> set(spec, field, nextSpec.get(field)));
        JsonNode nodeAffinity = Fields.object(nextSpec, "affinity").get("nodeAffinity");
        if (nodeAffinity != null || spec.has("affinity")) {
            set(Json.child(spec, "affinity"), "nodeAffinity", nodeAffinity);
        }
        for (String list : List.of("containers", "initContainers")) {
            resources(Fields.list(spec, list), Fields.list(nextSpec, list));
        }
        return allowed;
    }

    private static void resources(JsonNode containers, JsonNode next) {
        if (containers.size() != next.size()) {
            return;
        }
        for (int i = 0; i < containers.size(); i++) {
            if (containers.get(i) instanceof ObjectNode container
                    && Fields.text(container, "name").equals(Fields.text(next.get(i), "name"))) {
                set(container, "resources", next.get(i).get("resources"));
            }
        }
    }

    private static void set(ObjectNode node, String field, @Nullable JsonNode value) {
        if (value == null) {
            node.remove(field);
        } else {
            node.set(field, value);
        }
    }
}
