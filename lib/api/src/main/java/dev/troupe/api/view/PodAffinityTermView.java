package dev.troupe.api.view;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.select.LabelSelector;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Pods near which a pod should or should not run. */
public final class PodAffinityTermView {
    private final JsonNode tree;
    private final int weight;

    PodAffinityTermView(JsonNode tree, int weight) {
        this.tree = tree;
        this.weight = weight;
    }

    /** Returns the weight, which is from 1 to 100 for a preferred term, and 0 for a required one. */
    public int weight() {
        return weight;
    }

    public String topologyKey() {
        return Json.text(tree, "topologyKey");
    }

    public @Nullable LabelSelector labelSelector() {
        return ViewFields.selector(tree.path("labelSelector"));
    }

    public List<String> namespaces() {
        return ViewFields.list(tree.path("namespaces"), JsonNode::asText);
    }

    public @Nullable LabelSelector namespaceSelector() {
        return ViewFields.selector(tree.path("namespaceSelector"));
    }

    /** Unlike {@link #namespaceSelector}, this does not fail for a selector that has not passed validation. */
    public boolean hasNamespaceSelector() {
        return tree.hasNonNull("namespaceSelector");
    }
}
