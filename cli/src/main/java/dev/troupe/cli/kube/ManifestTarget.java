package dev.troupe.cli.kube;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.apicommands.manifest.Manifest;

/**
 * An object of a file, and its place in the cluster.
 *
 * @param collection the path of all objects of its kind in its namespace
 * @param namespace empty if its kind has none
 */
record ManifestTarget(Manifest manifest, String collection, String namespace) {
    /** The path of the object. */
    String path() {
        return collection + '/' + manifest.name();
    }

    String kind() {
        return manifest.kind();
    }

    String name() {
        return manifest.name();
    }

    boolean isClaim() {
        return kind().equals(PodmanReferences.CLAIM);
    }

    boolean isNamespace() {
        return kind().equals("Namespace") && manifest.apiVersion().equals("v1");
    }

    /** The object with its namespace. */
    ObjectNode object() {
        ObjectNode object = manifest.object().deepCopy();
        if (!namespace.isEmpty()) {
            Json.child(object, "metadata").put("namespace", namespace);
        }
        return object;
    }

    /** The same after its creation, with the name that the cluster has chosen. */
    ManifestTarget named(JsonNode created) {
        if (!name().isEmpty()) {
            return this;
        }
        ObjectNode object = manifest.object().deepCopy();
        Json.child(object, "metadata").set("name", created.at("/metadata/name"));
        return new ManifestTarget(new Manifest(manifest.origin(), object), collection, namespace);
    }

    @Override
    public String toString() {
        return manifest.toString();
    }
}
