package dev.troupe.api.view;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.select.NodeSelectorTerm;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The nodes that a pod needs or prefers, and the pods that it wants near or far. */
public final class AffinityView {
    private final JsonNode tree;

    AffinityView(JsonNode tree) {
        this.tree = tree;
    }

    /** @param weight the weight of the term, from 1 to 100 */
    public record PreferredNodes(int weight, NodeSelectorTerm preference) {}

    /** The required terms of {@code nodeAffinity}, of which one must match; null if any node will do. */
    public @Nullable List<NodeSelectorTerm> requiredNodes() {
        JsonNode required = tree.path("nodeAffinity").path("requiredDuringSchedulingIgnoredDuringExecution");
        return required.isObject() ? NodeSelectorTerm.listOf(required.path("nodeSelectorTerms")) : null;
    }

    /** The preferred terms of {@code nodeAffinity}. */
    public List<PreferredNodes> preferredNodes() {
        return ViewFields.list(
                tree.path("nodeAffinity").path("preferredDuringSchedulingIgnoredDuringExecution"),
                term -> new PreferredNodes(term.path("weight").asInt(), NodeSelectorTerm.of(term.path("preference"))));
    }

    public PodAffinityView podAffinity() {
        return new PodAffinityView(tree.path("podAffinity"));
    }

    public PodAffinityView podAntiAffinity() {
        return new PodAffinityView(tree.path("podAntiAffinity"));
    }
}
