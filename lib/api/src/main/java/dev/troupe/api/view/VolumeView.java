package dev.troupe.api.view;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import org.jspecify.annotations.Nullable;

/** A volume in the spec of a pod. */
public final class VolumeView {
    private final JsonNode tree;

    VolumeView(JsonNode tree) {
        this.tree = tree;
    }

    public String name() {
        return Json.text(tree, "name");
    }

    /** Of {@code persistentVolumeClaim}; null for volumes of other types. */
    public @Nullable String claimName() {
        return tree.has("persistentVolumeClaim") ? Json.text(tree.path("persistentVolumeClaim"), "claimName") : null;
    }

    public boolean isEphemeral() {
        return tree.has("ephemeral");
    }

    /** Of {@code ephemeral}. */
    public ObjectNode copyVolumeClaimTemplate() {
        return ViewFields.copyObject(tree.path("ephemeral").path("volumeClaimTemplate"));
    }
}
