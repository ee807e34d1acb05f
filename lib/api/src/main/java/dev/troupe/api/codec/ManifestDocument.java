package dev.troupe.api.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import java.util.ArrayList;
import java.util.List;

/**
 * One object of a manifest file.
 *
 * @param origin its place, as {@code web.yaml, document 2}
 * @param object the object, which has apiVersion, kind, and a name or generateName
 */
public record ManifestDocument(String origin, ObjectNode object) {
    private static final List<String> IDENTITY = List.of(
            "uid",
            "resourceVersion",
            "generation",
            "creationTimestamp",
            "deletionTimestamp",
            "deletionGracePeriodSeconds",
            "managedFields",
            "selfLink");

    /**
     * Reads YAML or JSON, with any number of documents, each an object or a List.
     *
     * @param source the name of the text in messages
     * @throws IllegalArgumentException with source, document and cause, if the content is not valid
     */
    public static List<ManifestDocument> parse(String source, byte[] text) {
        List<JsonNode> documents;
        try {
            documents = YamlDocuments.read(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(source + ", " + Failures.text(e), e);
        }
        List<ManifestDocument> manifests = new ArrayList<>();
        try {
            for (int i = 0; i < documents.size(); i++) {
                if (!documents.get(i).isNull()) {
                    add(source + (documents.size() == 1 ? "" : ", document " + (i + 1)), documents.get(i), manifests);
                }
            }
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(Failures.text(e) + YamlDocuments.hint(text), e);
        }
        return manifests;
    }

    /** A copy without the metadata that a cluster has given to an exported object, and that no other object can have. */
    public static ObjectNode withoutIdentity(ObjectNode object) {
        ObjectNode copy = object.deepCopy();
        Json.child(copy, "metadata").remove(IDENTITY);
        return copy;
    }

    private static void add(String origin, JsonNode document, List<ManifestDocument> to) {
        if (!(document instanceof ObjectNode object)) {
            throw new IllegalArgumentException(origin + ": this is not a Kubernetes object");
        }
        require(origin, object, "apiVersion");
        require(origin, object, "kind");
        JsonNode items = object.path("items");
        String kind = Json.text(object, "kind");
        if (kind.endsWith("List") && (items.isArray() || items.isNull())) {
            for (int i = 0; i < items.size(); i++) {
                // In the API's own lists, such as a PodList, the items have no kind.
                if (items.get(i) instanceof ObjectNode item && !item.has("kind") && !item.has("apiVersion")) {
                    item.put("kind", kind.replaceFirst("List$", "")).set("apiVersion", object.get("apiVersion"));
                }
                add(origin + ", item " + (i + 1), items.get(i), to);
            }
            return;
        }
        JsonNode metadata = object.path("metadata");
        if (Json.text(metadata, "name").isEmpty()
                && Json.text(metadata, "generateName").isEmpty()) {
            throw new IllegalArgumentException(
                    origin + ", " + Json.text(object, "kind") + ": metadata.name is missing");
        }
        to.add(new ManifestDocument(origin, object));
    }

    private static void require(String origin, JsonNode object, String field) {
        if (Json.text(object, field).isEmpty()) {
            throw new IllegalArgumentException(origin + ": " + field + " is missing");
        }
    }
}
