package dev.troupe.api.validation.pod;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.Path;
import dev.troupe.api.validation.common.SemanticEquality;
import java.util.List;

/**
 * The {@code resize} subresource of a Pod: CPU and memory requests and limits of its containers, and of the pod as a
 * whole, may change or be added, but not removed.
 *
 * @see <a href="https://kubernetes.io/docs/tasks/configure-pod-container/resize-container-resources/">Resize CPU and
 *     Memory Resources assigned to Containers</a>
 */
public final class PodResizeRules {
    private static final List<String> AMOUNTS = List.of("requests", "limits");
    private static final List<String> RESIZABLE = List.of("cpu", "memory");

    private PodResizeRules() {}

    public static void check(ObjectNode old, ObjectNode next, Errors errors) {
        JsonNode before = Fields.object(old, "spec");
        JsonNode after = Fields.object(next, "spec");
        if (Fields.object(Fields.object(old, "metadata"), "annotations").has("kubernetes.io/config.mirror")) {
            errors.forbidden(Path.root(""), "static pods cannot be resized");
            return;
        }
        ofPod(before, after, errors);
        if (!sameContainers(before, after, errors)) {
            return;
        }
        for (String list : List.of("initContainers", "containers")) {
            for (int i = 0; i < Fields.list(before, list).size(); i++) {
                container(
                        Fields.list(before, list).path(i),
                        Fields.list(after, list).path(i),
                        Path.SPEC.child(list).index(i),
                        errors);
            }
        }
    }

    private static void ofPod(JsonNode before, JsonNode after, Errors errors) {
        Path path = Path.SPEC.child("resources");
        if (Fields.has(before, "resources") && !Fields.has(after, "resources")) {
            errors.forbidden(path, "pod-level resources cannot be removed");
            return;
        }
        for (String amounts : AMOUNTS) {
            if (isRemoved(before, after, amounts)) {
                errors.forbidden(path.child(amounts), "pod-level resource " + amounts + " cannot be removed");
            }
        }
        if (!SemanticEquality.equal(fixed(resources(before)), fixed(resources(after)))) {
            errors.forbidden(Path.SPEC, "only cpu and memory resources are mutable at pod-level");
        }
    }

    private static JsonNode resources(JsonNode spec) {
        return Json.object().set("resources", Fields.object(spec, "resources"));
    }

    /** Whether a request or a limit is missing now. */
    private static boolean isRemoved(JsonNode old, JsonNode next, String amounts) {
        JsonNode after = Fields.object(Fields.object(next, "resources"), amounts);
        return Fields.entries(Fields.object(old, "resources"), amounts).stream()
                .anyMatch(entry -> !after.has(entry.getKey()));
    }

    private static boolean sameContainers(JsonNode before, JsonNode after, Errors errors) {
        boolean same = true;
        for (String list : List.of("containers", "initContainers")) {
            JsonNode old = Fields.list(before, list);
            JsonNode next = Fields.list(after, list);
            if (old.size() != next.size()) {
                errors.forbidden(Path.SPEC.child(list), list + " may not be added or removed on resize");
                same = false;
                continue;
            }
            for (int i = 0; i < old.size(); i++) {
                if (!Fields.text(old.path(i), "name").equals(Fields.text(next.path(i), "name"))) {
                    errors.forbidden(
                            Path.SPEC.child(list).index(i).child("name"),
                            list + " may not be renamed or reordered on resize");
                    same = false;
                }
            }
        }
        return same;
    }

    private static void container(JsonNode old, JsonNode next, Path path, Errors errors) {
        for (String amounts : AMOUNTS) {
            if (isRemoved(old, next, amounts)) {
                errors.forbidden(path.child("resources").child(amounts), "resource " + amounts + " cannot be removed");
            }
        }
        if (!SemanticEquality.equal(fixed(old), fixed(next))) {
            errors.forbidden(Path.SPEC, "only cpu and memory resources are mutable");
        }
    }

    /** The parts of a container that must not change. */
    private static JsonNode fixed(JsonNode container) {
        JsonNode copy = container.deepCopy();
        if (copy.path("resources") instanceof ObjectNode resources) {
            for (String amounts : AMOUNTS) {
                if (resources.path(amounts) instanceof ObjectNode named
                        && named.remove(RESIZABLE).isEmpty()) {
                    resources.remove(amounts);
                }
            }
            if (resources.isEmpty()) {
                ((ObjectNode) copy).remove("resources");
            }
        }
        return copy;
    }
}
