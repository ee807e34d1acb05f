package dev.troupe.api.view;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A condition of a pod or a node. */
public final class ConditionView {
    private final JsonNode tree;

    ConditionView(JsonNode tree) {
        this.tree = tree;
    }

    public boolean exists() {
        return !tree.isMissingNode();
    }

    public String type() {
        return Json.text(tree, "type");
    }

    /** Returns {@code True}, {@code False} or {@code Unknown}, or an empty string if the condition does not exist. */
    public String status() {
        return Json.text(tree, "status");
    }

    public boolean isTrue() {
        return status().equals("True");
    }

    public boolean isFalse() {
        return status().equals("False");
    }

    public String reason() {
        return Json.text(tree, "reason");
    }

    public String message() {
        return Json.text(tree, "message");
    }

    public @Nullable Instant lastTransitionTime() {
        return ViewFields.time(tree.path("lastTransitionTime"));
    }
}
