package dev.troupe.api.limits;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * Sets the requests and limits that a new pod's containers lack, from a LimitRange. An annotation of the pod records
 * what was set, as in Kubernetes.
 */
public final class LimitDefaults {
    private static final String ANNOTATION = "kubernetes.io/limit-ranger";
    private static final String REQUESTS = "requests";
    private static final String LIMITS = "limits";

    private LimitDefaults() {}

    /** Completes the pod's containers. Returns whether anything was missing. */
    public static boolean apply(JsonNode limitRange, ObjectNode pod) {
        ObjectNode requests = Json.object();
        ObjectNode limits = Json.object();
        for (JsonNode item : limitRange.path("spec").path(LIMITS)) {
            if (Json.text(item, "type").equals(LimitRules.CONTAINER)) {
                item.path("defaultRequest").properties().forEach(e -> requests.set(e.getKey(), e.getValue()));
                item.path("default").properties().forEach(e -> limits.set(e.getKey(), e.getValue()));
            }
        }
        List<String> notes = new ArrayList<>();
        for (JsonNode container : pod.path("spec").path("containers")) {
            complete(container, "container", requests, limits, notes);
        }
        for (JsonNode container : pod.path("spec").path("initContainers")) {
            complete(container, "init container", requests, limits, notes);
        }
        if (notes.isEmpty()) {
            return false;
        }
        Json.child(Json.child(pod, "metadata"), "annotations")
                .put(ANNOTATION, "LimitRanger plugin set: " + String.join("; ", notes));
        return true;
    }

    private static void complete(
            JsonNode container, String what, ObjectNode requests, ObjectNode limits, List<String> notes) {
        if (!(container instanceof ObjectNode own)) {
            return;
        }
        JsonNode ownLimits = own.path("resources").path(LIMITS).deepCopy();
        List<String> limited = add(own, LIMITS, limits, Json.object());
        // A limit of the container is also its request, unless it has one.
        List<String> requested = add(own, REQUESTS, requests, ownLimits);
        String name = Json.text(container, "name");
        if (!requested.isEmpty()) {
            notes.add(String.join(", ", requested) + " request for " + what + " " + name);
        }
        if (!limited.isEmpty()) {
            notes.add(String.join(", ", limited) + " limit for " + what + " " + name);
        }
    }

    private static List<String> add(ObjectNode container, String side, ObjectNode defaults, JsonNode elsewhere) {
        TreeSet<String> added = new TreeSet<>();
        for (Map.Entry<String, JsonNode> entry : defaults.properties()) {
            String resource = entry.getKey();
            if (!container.path("resources").path(side).has(resource) && !elsewhere.has(resource)) {
                Json.child(Json.child(container, "resources"), side).set(resource, entry.getValue());
                added.add(resource);
            }
        }
        return List.copyOf(added);
    }
}
