package dev.troupe.api.view;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;

/** A port of a container. */
public final class ContainerPortView {
    private final JsonNode tree;

    ContainerPortView(JsonNode tree) {
        this.tree = tree;
    }

    public String name() {
        return Json.text(tree, "name");
    }

    public int containerPort() {
        return tree.path("containerPort").asInt();
    }

    public int hostPort() {
        return tree.path("hostPort").asInt();
    }

    public String hostIP() {
        return Json.text(tree, "hostIP");
    }

    /** {@code TCP}, which is the default, {@code UDP} or {@code SCTP}. */
    public String protocol() {
        String protocol = Json.text(tree, "protocol");
        return protocol.isEmpty() ? "TCP" : protocol;
    }
}
