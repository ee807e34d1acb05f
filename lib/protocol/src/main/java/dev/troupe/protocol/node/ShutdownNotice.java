package dev.troupe.protocol.node;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.Json;

/** How a Node says that its machine shuts down. */
public final class ShutdownNotice {
    /** The message of the condition Ready, as a kubelet's. */
    public static final String MESSAGE = "node is shutting down";

    private ShutdownNotice() {}

    public static boolean isOn(JsonNode node) {
        return Json.text(Conditions.find(node, "Ready"), "message").equals(MESSAGE);
    }
}
