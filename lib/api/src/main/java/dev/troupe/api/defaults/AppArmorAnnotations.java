package dev.troupe.api.defaults;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The deprecated annotations for the AppArmor profiles of containers. New pods receive the {@code appArmorProfile}
 * field from them.
 */
public final class AppArmorAnnotations {
    /** Prefix of the annotations; the container's name follows. */
    public static final String PREFIX = "container.apparmor.security.beta.kubernetes.io/";

    private static final String FIELD = "appArmorProfile";
    private static final String LOCAL = "localhost/";

    private AppArmorAnnotations() {}

    /** The profile in an annotation; null if it is invalid. */
    public static @Nullable ObjectNode profile(String annotation) {
        if (annotation.equals("unconfined")) {
            return Json.object().put("type", "Unconfined");
        }
        if (annotation.equals("runtime/default")) {
            return Json.object().put("type", "RuntimeDefault");
        }
        return annotation.startsWith(LOCAL) && annotation.length() > LOCAL.length()
                ? Json.object().put("type", "Localhost").put("localhostProfile", annotation.substring(LOCAL.length()))
                : null;
    }

    /** Sets the profile from the pod's annotations for containers without one. */
    public static void fill(ObjectNode pod) {
        for (ObjectNode container : annotated(pod)) {
            ObjectNode profile = profile(annotation(pod, container));
            if (profile != null && !profile.equals(ofPod(pod))) {
                TreeDefaults.child(container, "securityContext").set(FIELD, profile);
            }
        }
    }

    /** The annotations of a new pod that the field should replace; call this before {@link #fill}. */
    public static List<String> deprecated(ObjectNode pod) {
        List<String> keys = new ArrayList<>();
        for (ObjectNode container : annotated(pod)) {
            ObjectNode profile = profile(annotation(pod, container));
            if (profile == null || !profile.equals(ofPod(pod))) {
                keys.add(PREFIX + Json.text(container, "name"));
            }
        }
        return keys;
    }

    /** The containers with an annotation but without the field. */
    private static List<ObjectNode> annotated(ObjectNode pod) {
        List<ObjectNode> containers = new ArrayList<>();
        boolean any = pod.at("/metadata/annotations").properties().stream()
                .anyMatch(annotation -> annotation.getKey().startsWith(PREFIX));
        if (any && pod.get("spec") instanceof ObjectNode spec) {
            for (String list : new String[] {"initContainers", "containers", "ephemeralContainers"}) {
                containers.addAll(TreeDefaults.objects(spec, list));
            }
            containers.removeIf(container -> container.path("securityContext").has(FIELD)
                    || !pod.at("/metadata/annotations").has(PREFIX + Json.text(container, "name")));
        }
        return containers;
    }

    private static String annotation(ObjectNode pod, ObjectNode container) {
        return Json.text(pod.at("/metadata/annotations"), PREFIX + Json.text(container, "name"));
    }

    private static JsonNode ofPod(ObjectNode pod) {
        return pod.path("spec").path("securityContext").path(FIELD);
    }
}
