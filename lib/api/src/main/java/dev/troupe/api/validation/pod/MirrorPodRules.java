package dev.troupe.api.validation.pod;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.Path;

/** Validates the annotation that makes a pod the mirror of a static pod. */
public final class MirrorPodRules {
    /** The annotation of a mirror pod. Its value is the uid that the static pod has on its node. */
    public static final String ANNOTATION = "kubernetes.io/config.mirror";

    private static final Path PATH = Path.METADATA.child("annotations").key(ANNOTATION);

    private MirrorPodRules() {}

    /** Whether the pod has the annotation. */
    public static boolean isAnnotated(JsonNode pod) {
        return annotations(pod).has(ANNOTATION);
    }

    static void create(JsonNode pod, Errors errors) {
        if (isAnnotated(pod)
                && Fields.text(Fields.object(pod, "spec"), "nodeName").isEmpty()) {
            errors.invalid(PATH, value(pod), "must set spec.nodeName if mirror pod annotation is set");
        }
    }

    static void update(JsonNode old, JsonNode next, Errors errors) {
        if (!isAnnotated(old)) {
            if (isAnnotated(next)) {
                errors.forbidden(PATH, "may not add mirror pod annotation");
            }
        } else if (isMirror(old) && !(isAnnotated(next) && value(old).equals(value(next)))) {
            errors.forbidden(PATH, "may not remove or update mirror pod annotation");
        }
    }

    static void ephemeralContainers(JsonNode old, Errors errors) {
        if (isMirror(old)) {
            errors.forbidden(Path.root(""), "static pods do not support ephemeral containers");
        }
    }

    /**
     * Whether a stored pod is a mirror, which no node runs. The annotation alone does not decide: a binding can add it to
     * any pod, and so could earlier releases. But admission gives each other pod a service account, which never changes.
     */
    public static boolean isMirror(JsonNode pod) {
        return isAnnotated(pod)
                && Fields.text(Fields.object(pod, "spec"), "serviceAccountName").isEmpty();
    }

    private static String value(JsonNode pod) {
        return Fields.text(annotations(pod), ANNOTATION);
    }

    private static JsonNode annotations(JsonNode pod) {
        return Fields.object(Fields.object(pod, "metadata"), "annotations");
    }
}
