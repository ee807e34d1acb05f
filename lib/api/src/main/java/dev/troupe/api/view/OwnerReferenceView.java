package dev.troupe.api.view;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;

/** An owner of an object. */
public final class OwnerReferenceView {
    private final JsonNode tree;

    OwnerReferenceView(JsonNode tree) {
        this.tree = tree;
    }

    public String apiVersion() {
        return Json.text(tree, "apiVersion");
    }

    public String kind() {
        return Json.text(tree, "kind");
    }

    public String name() {
        return Json.text(tree, "name");
    }

    public String uid() {
        return Json.text(tree, "uid");
    }

    public boolean controller() {
        return tree.path("controller").asBoolean();
    }

    public boolean blockOwnerDeletion() {
        return tree.path("blockOwnerDeletion").asBoolean();
    }

    public ObjectNode copy() {
        return ViewFields.copyObject(tree);
    }
}
