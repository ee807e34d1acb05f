package dev.troupe.api.view;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/** The affinity or the anti-affinity of a pod to other pods. */
public final class PodAffinityView {
    private final JsonNode tree;

    PodAffinityView(JsonNode tree) {
        this.tree = tree;
    }

    public boolean exists() {
        return !tree.isMissingNode();
    }

    public List<PodAffinityTermView> required() {
        return ViewFields.list(
                tree.path("requiredDuringSchedulingIgnoredDuringExecution"), term -> new PodAffinityTermView(term, 0));
    }

    public List<PodAffinityTermView> preferred() {
        return ViewFields.list(
                tree.path("preferredDuringSchedulingIgnoredDuringExecution"),
                term -> new PodAffinityTermView(
                        term.path("podAffinityTerm"), term.path("weight").asInt()));
    }
}
