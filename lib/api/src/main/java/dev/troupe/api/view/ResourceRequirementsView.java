package dev.troupe.api.view;

import com.fasterxml.jackson.databind.JsonNode;

/** The requests and limits of a container or a pod. */
public final class ResourceRequirementsView {
    private final JsonNode tree;

    ResourceRequirementsView(JsonNode tree) {
        this.tree = tree;
    }

    public boolean isEmpty() {
        return tree.isEmpty();
    }

    public ResourceListView requests() {
        return new ResourceListView(tree.path("requests"));
    }

    public ResourceListView limits() {
        return new ResourceListView(tree.path("limits"));
    }
}
