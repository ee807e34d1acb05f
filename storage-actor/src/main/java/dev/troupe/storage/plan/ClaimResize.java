package dev.troupe.storage.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Conditions;

/** How far the expansion of a claim is. A resizer enlarges the volume, and then a node its file system. */
public final class ClaimResize {
    /** The state while a node works on it. */
    public static final String ON_NODE = "NodeResizeInProgress";

    /** The state after a node has given up. */
    public static final String GIVEN_UP = "NodeResizeInfeasible";

    private ClaimResize() {}

    /** As in {@code status.allocatedResourceStatuses}; empty if the claim has none. */
    public static String state(JsonNode claim) {
        return claim.at("/status/allocatedResourceStatuses/storage").asText();
    }

    /** Whether it is a node's turn. Older resizers only set the condition. */
    public static boolean awaitsNode(JsonNode claim) {
        return switch (state(claim)) {
            case "NodeResizePending", ON_NODE -> true;
            case "" -> Conditions.isTrue(claim, "FileSystemResizePending");
            default -> false;
        };
    }
}
