package dev.troupe.node.image;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ImageName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The images that an archive lists, each with its full name.
 *
 * @param renamed the list with these names, if the archive names an image in a form that containerd does not read
 */
record ArchiveIndex(List<String> names, Optional<JsonNode> renamed) {
    private static final String OCI_REFERENCE = "org.opencontainers.image.ref.name";

    /**
     * Reads an OCI archive's {@code index.json}. Tools write the whole name, or only the tag, into OCI's annotation: an
     * image with only a tag gets the file's name.
     *
     * @param fileName of the archive, without its extensions
     */
    static ArchiveIndex ofOci(JsonNode index, String fileName) {
        JsonNode result = index.deepCopy();
        List<String> names = new ArrayList<>();
        boolean changed = false;
        for (JsonNode manifest : result.path("manifests")) {
            JsonNode annotations = manifest.path("annotations");
            String reference = annotations.path(OCI_REFERENCE).asText("latest");
            boolean whole = reference.contains("/") || reference.contains(":");
            String given = annotations.path(ImageArchive.NAME_ANNOTATION).asText();
            // containerd stores the name as it is written, but looks for the full form of a pod's.
            String name = ImageName.full(given.isEmpty() ? (whole ? reference : fileName + ":" + reference) : given);
            if (!name.equals(given)) {
                ((ObjectNode) manifest).withObject("/annotations").put(ImageArchive.NAME_ANNOTATION, name);
                changed = true;
            }
            names.add(name);
        }
        return new ArchiveIndex(names, changed ? Optional.of(result) : Optional.empty());
    }

    /** Reads a Docker archive's {@code manifest.json}. An image that was saved by its id gets the file's name. */
    static ArchiveIndex ofDocker(JsonNode manifests, String fileName) {
        JsonNode result = manifests.deepCopy();
        List<String> names = new ArrayList<>();
        boolean changed = false;
        for (JsonNode image : result) {
            if (image.path("RepoTags").isEmpty()) {
                ArrayNode tags = ((ObjectNode) image).putArray("RepoTags");
                tags.add(fileName + ":latest");
                changed = true;
            }
            image.path("RepoTags").forEach(tag -> names.add(ImageName.full(tag.asText())));
        }
        return new ArchiveIndex(names, changed ? Optional.of(result) : Optional.empty());
    }
}
