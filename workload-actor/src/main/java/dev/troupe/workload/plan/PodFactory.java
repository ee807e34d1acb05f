package dev.troupe.workload.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.view.ObjectMetaView;
import java.util.random.RandomGenerator;

/** Creates pods from a template. */
public final class PodFactory {
    /** Kubernetes' alphabet for generated names. It has no vowels or similar characters, so that no words result. */
    static final String ALPHABET = "bcdfghjklmnpqrstvwxz2456789";

    private static final int SUFFIX_LENGTH = 5;
    private static final int MAX_NAME_LENGTH = 63;

    private PodFactory() {}

    /** The prefix and five random characters; truncates a long prefix. */
    public static String generateName(String prefix, RandomGenerator random) {
        StringBuilder name = new StringBuilder(MAX_NAME_LENGTH);
        name.append(prefix, 0, Math.min(prefix.length(), MAX_NAME_LENGTH - SUFFIX_LENGTH));
        for (int i = 0; i < SUFFIX_LENGTH; i++) {
            name.append(ALPHABET.charAt(random.nextInt(ALPHABET.length())));
        }
        return name.toString();
    }

    /**
     * A pod of the template.
     *
     * @param generateName the prefix of its name
     * @param owner the reference to its controller
     */
    public static ObjectNode pod(
            ObjectNode template, String namespace, String name, String generateName, ObjectNode owner) {
        ObjectNode pod = Json.object().put("apiVersion", "v1").put("kind", "Pod");
        ObjectNode metadata = pod.putObject("metadata")
                .put("name", name)
                .put("generateName", generateName)
                .put("namespace", namespace);
        ObjectMetaView given = ObjectMetaView.of(template);
        if (!given.labels().isEmpty()) {
            metadata.set("labels", given.copyLabels());
        }
        if (!given.annotations().isEmpty()) {
            metadata.set("annotations", given.copyAnnotations());
        }
        if (!given.finalizers().isEmpty()) {
            given.finalizers().forEach(metadata.putArray("finalizers")::add);
        }
        metadata.putArray("ownerReferences").add(owner);
        JsonNode spec = template.path("spec");
        pod.set("spec", spec.isObject() ? spec.deepCopy() : Json.object());
        return pod;
    }
}
