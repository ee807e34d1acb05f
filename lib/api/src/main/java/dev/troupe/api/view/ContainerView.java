package dev.troupe.api.view;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import java.util.List;

/** A container or an init container in the spec of a pod. */
public final class ContainerView {
    private final JsonNode tree;

    ContainerView(JsonNode tree) {
        this.tree = tree;
    }

    public String name() {
        return Json.text(tree, "name");
    }

    /** Of an init container: whether it keeps running beside the containers. */
    public boolean isSidecar() {
        return Json.text(tree, "restartPolicy").equals("Always");
    }

    public List<ContainerPortView> ports() {
        return ViewFields.list(tree.path("ports"), ContainerPortView::new);
    }

    public ResourceRequirementsView resources() {
        return new ResourceRequirementsView(tree.path("resources"));
    }
}
