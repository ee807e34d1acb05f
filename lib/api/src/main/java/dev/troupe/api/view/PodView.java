package dev.troupe.api.view;

import com.fasterxml.jackson.databind.JsonNode;

/** A pod, or a template of pods. */
public final class PodView {
    private final JsonNode tree;

    PodView(JsonNode tree) {
        this.tree = tree;
    }

    public static PodView of(JsonNode pod) {
        return new PodView(pod);
    }

    public ObjectMetaView metadata() {
        return new ObjectMetaView(tree.path("metadata"));
    }

    public PodSpecView spec() {
        return new PodSpecView(tree.path("spec"));
    }

    public PodStatusView status() {
        return new PodStatusView(tree.path("status"));
    }
}
