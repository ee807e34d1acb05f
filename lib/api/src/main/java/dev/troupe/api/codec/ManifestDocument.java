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
 * @param object with apiVersion, kind, and a name or generateName
 */
public record ManifestDocument(String origin, ObjectNode object) {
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
        for (int i = 0; i < documents.size(); i++) {
            if (!documents.get(i).isNull()) {
                add(source + (documents.size() == 1 ? "" : ", document " + (i + 1)), documents.get(i), manifests);
            }
        }
        return manifests;
    }

    private static void add(String origin, JsonNode document, List<ManifestDocument> to) {
        if (!(document instanceof ObjectNode object)) {
            throw new IllegalArgumentException(origin + ": this is not a Kubernetes object");
        }
        require(origin, object, "apiVersion");
        require(origin, object, "kind");
        JsonNode items = object.path("items");
        if (Json.text(object, "kind").endsWith("List") && items.isArray()) {
            for (int i = 0; i < items.size(); i++) {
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
