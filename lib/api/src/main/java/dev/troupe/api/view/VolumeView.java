package dev.troupe.api.view;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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

    /** Returns the name of the claim in {@code persistentVolumeClaim}, or null for volumes of other types. */
    public @Nullable String claimName() {
        return tree.has("persistentVolumeClaim") ? Json.text(tree.path("persistentVolumeClaim"), "claimName") : null;
    }

    /** Returns the names of the ConfigMaps in {@code configMap} and in the sources of {@code projected}. */
    public List<String> configMapNames() {
        List<String> names = new ArrayList<>();
        names.add(Json.text(tree.path("configMap"), "name"));
        for (JsonNode source : tree.path("projected").path("sources")) {
            names.add(Json.text(source.path("configMap"), "name"));
        }
        names.removeIf(String::isEmpty);
        return names;
    }

    /** The source {@code hostPath}, as a PersistentVolume has it too; empty for volumes of other types. */
    public ObjectNode copyHostPath() {
        return ViewFields.copyObject(tree.path("hostPath"));
    }

    public boolean isEphemeral() {
        return tree.has("ephemeral");
    }

    /** Returns a copy of the claim's template in {@code ephemeral}. */
    public ObjectNode copyVolumeClaimTemplate() {
        return ViewFields.copyObject(tree.path("ephemeral").path("volumeClaimTemplate"));
    }

    /** The name of its source, such as {@code emptyDir}, which a volume without one is too. */
    public String type() {
        return tree.propertyStream()
                .map(Map.Entry::getKey)
                .filter(field -> !field.equals("name"))
                .findFirst()
                .orElse("emptyDir");
    }
}
