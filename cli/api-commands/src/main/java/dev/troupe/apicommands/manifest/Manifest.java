package dev.troupe.apicommands.manifest;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;

/**
 * One object of a manifest file.
 *
 * @param origin its place, as {@code web.yaml, document 2}
 * @param object the object, which has an apiVersion, kind and a name
 */
public record Manifest(String origin, ObjectNode object) {
    /** Returns the API version, such as {@code v1} or {@code apps/v1}. */
    public String apiVersion() {
        return Json.text(object, "apiVersion");
    }

    public String kind() {
        return Json.text(object, "kind");
    }

    /** Returns the name, which is empty if the cluster chooses it ({@code generateName}). */
    public String name() {
        return Json.text(object.path("metadata"), "name");
    }

    /** Returns the namespace, which is empty if the file names none. */
    public String namespace() {
        return Json.text(object.path("metadata"), "namespace");
    }

    /** Its place, kind and name, for messages. */
    @Override
    public String toString() {
        return origin + ", " + kind() + ' '
                + (name().isEmpty() ? Json.text(object.path("metadata"), "generateName") : name());
    }
}
