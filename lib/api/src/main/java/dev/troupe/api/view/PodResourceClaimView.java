package dev.troupe.api.view;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;

/** An entry of a pod's {@code spec.resourceClaims} or {@code status.resourceClaimStatuses}. */
public final class PodResourceClaimView {
    private final JsonNode tree;

    PodResourceClaimView(JsonNode tree) {
        this.tree = tree;
    }

    /** The name by which containers refer to the claim. */
    public String name() {
        return Json.text(tree, "name");
    }

    /**
     * Returns the claim's name. It is empty in a spec that names a template, and in a status if the pod needs no claim.
     */
    public String resourceClaimName() {
        return Json.text(tree, "resourceClaimName");
    }

    /** Always empty in a status. */
    public String resourceClaimTemplateName() {
        return Json.text(tree, "resourceClaimTemplateName");
    }
}
