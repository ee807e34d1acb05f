package dev.troupe.engine.pod;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.FieldError;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import java.util.List;

/** Applies the {@code resize} subresource of a Pod: changes only the resources of its containers and of the pod. */
final class PodResize {
    private static final List<String> CHANGEABLE = List.of("resources", "resizePolicy");

    private PodResize() {}

    static void apply(ResourceKey key, ObjectNode next, JsonNode body) {
        ObjectNode spec = Json.child(next, "spec");
        // Not the class in the status: older versions gave BestEffort to every pod whose own resources were empty.
        String before = QualityOfService.of(spec).title();
        for (String list : List.of("containers", "initContainers")) {
            JsonNode wanted = body.path("spec").path(list);
            if (sameNames(spec.path(list), wanted)) {
                for (int i = 0; i < wanted.size(); i++) {
                    change((ObjectNode) spec.path(list).path(i), wanted.path(i));
                }
            } else {
                // Validation reports the error.
                spec.set(list, wanted.isArray() ? wanted.deepCopy() : Json.array());
            }
        }
        // A client that does not know the pod's own resources omits them.
        if (body.path("spec").hasNonNull("resources")) {
            change(spec, body.path("spec"), "resources");
        }
        if (!before.equals(QualityOfService.of(spec).title())) {
            throw ApiException.invalid(
                    "",
                    "Pod",
                    key.name(),
                    List.of(FieldError.invalid(
                            "spec", '"' + before + '"', "Pod QOS Class may not change as a result of resizing")));
        }
    }

    private static boolean sameNames(JsonNode present, JsonNode wanted) {
        if (present.size() != wanted.size()) {
            return false;
        }
        for (int i = 0; i < present.size(); i++) {
            if (!Json.text(present.path(i), "name").equals(Json.text(wanted.path(i), "name"))) {
                return false;
            }
        }
        return true;
    }

    private static void change(ObjectNode container, JsonNode wanted) {
        CHANGEABLE.forEach(field -> change(container, wanted, field));
    }

    private static void change(ObjectNode target, JsonNode wanted, String field) {
        if (wanted.hasNonNull(field)) {
            target.set(field, wanted.get(field).deepCopy());
        } else {
            target.remove(field);
        }
    }
}
