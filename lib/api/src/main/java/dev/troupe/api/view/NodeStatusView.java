package dev.troupe.api.view;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.Json;
import java.util.ArrayList;
import java.util.List;

/** The status of a Node. */
public final class NodeStatusView {
    private final JsonNode tree;

    NodeStatusView(JsonNode tree) {
        this.tree = tree;
    }

    public ResourceListView allocatable() {
        return new ResourceListView(tree.path("allocatable"));
    }

    public List<ConditionView> conditions() {
        return ViewFields.list(tree.path("conditions"), ConditionView::new);
    }

    /** The condition of this type; all its fields are empty if there is none. */
    public ConditionView condition(String type) {
        return new ConditionView(Conditions.in(tree.path("conditions"), type));
    }

    public boolean isReady() {
        return condition("Ready").isTrue();
    }

    public ArrayNode copyConditions() {
        return ViewFields.copyList(tree.path("conditions"));
    }

    /** The addresses of all types, also host names. */
    public List<String> addresses() {
        return ViewFields.list(tree.path("addresses"), address -> Json.text(address, "address"));
    }

    /** The addresses of the type {@code InternalIP}, at which other nodes reach this one. */
    public List<String> internalIPs() {
        return addresses("InternalIP");
    }

    /** The addresses of the type {@code ExternalIP}, at which clients outside reach this node. */
    public List<String> externalIPs() {
        return addresses("ExternalIP");
    }

    private List<String> addresses(String type) {
        List<String> found = new ArrayList<>();
        for (JsonNode address : tree.path("addresses")) {
            if (Json.text(address, "type").equals(type)) {
                found.add(Json.text(address, "address"));
            }
        }
        return found;
    }

    /** The first of {@link #internalIPs}; empty if there is none. */
    public String internalIP() {
        List<String> all = internalIPs();
        return all.isEmpty() ? "" : all.getFirst();
    }

    /** Returns the port in {@code daemonEndpoints.kubeletEndpoint}. */
    public int kubeletPort() {
        return tree.path("daemonEndpoints").path("kubeletEndpoint").path("Port").asInt();
    }

    /** Returns the kubelet's version in {@code nodeInfo}. */
    public String kubeletVersion() {
        return Json.text(tree.path("nodeInfo"), "kubeletVersion");
    }

    /** Returns the runtime's version in {@code nodeInfo}, such as {@code containerd://2.0.0}. */
    public String containerRuntimeVersion() {
        return Json.text(tree.path("nodeInfo"), "containerRuntimeVersion");
    }

    public List<String> declaredFeatures() {
        return ViewFields.list(tree.path("declaredFeatures"), JsonNode::asText);
    }

    /** The tags and digests of all its {@code images}. */
    public List<String> imageNames() {
        return tree.path("images")
                .valueStream()
                .flatMap(image -> Json.texts(image.path("names")).stream())
                .toList();
    }

    public List<String> volumesInUse() {
        return ViewFields.list(tree.path("volumesInUse"), JsonNode::asText);
    }

    /** The names of the volumes. */
    public List<String> volumesAttached() {
        return ViewFields.list(tree.path("volumesAttached"), volume -> Json.text(volume, "name"));
    }
}
