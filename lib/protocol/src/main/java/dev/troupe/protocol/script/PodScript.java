package dev.troupe.protocol.script;

import dev.troupe.api.select.LabelSelector;
import java.util.List;
import java.util.Optional;

/**
 * A script for simulated pods; docs/workloads/simulated-pods.md has its language.
 *
 * @param pods the pods to which it applies
 */
public record PodScript(LabelSelector pods, List<Section> sections) {
    /** The annotation of a pod with its own script. */
    public static final String ANNOTATION = "troupe.dev/script";

    /** The beginning of the annotations of a namespace that are scripts for its pods. */
    public static final String RULE_PREFIX = "script.troupe.dev/";

    public static final int MAX_CHARACTERS = 4096;

    /**
     * The statements for some containers.
     *
     * @param container the name of its container, or empty
     * @param image the image of its containers, or empty; if both are empty, it is for all in {@code spec.containers}
     */
    public record Section(String container, String image, ContainerScript script) {
        /** @param isMain whether the container is in {@code spec.containers} */
        public boolean isFor(String name, String itsImage, boolean isMain) {
            if (!container.isEmpty()) {
                return container.equals(name);
            }
            return image.isEmpty() ? isMain : image.equals(itsImage);
        }
    }

    /**
     * @param isRule whether it is an annotation of a namespace, which may select pods
     * @throws IllegalArgumentException with the statement that is wrong, and why
     */
    public static PodScript parse(String text, boolean isRule) {
        if (text.length() > MAX_CHARACTERS) {
            throw new IllegalArgumentException("a script has at most " + MAX_CHARACTERS + " characters");
        }
        return new ScriptParser(isRule).parse(text);
    }

    /** The last section for this container. */
    public Optional<ContainerScript> of(String name, String image, boolean isMain) {
        return sections.reversed().stream()
                .filter(section -> section.isFor(name, image, isMain))
                .map(Section::script)
                .findFirst();
    }
}
