package dev.troupe.api.view;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The status of a container or an init container. */
public final class ContainerStatusView {
    private final JsonNode tree;

    ContainerStatusView(JsonNode tree) {
        this.tree = tree;
    }

    public String name() {
        return Json.text(tree, "name");
    }

    /** Returns the id of the image, which is empty until the container has been created. */
    public String imageID() {
        return Json.text(tree, "imageID");
    }

    public int restartCount() {
        return tree.path("restartCount").asInt();
    }

    /** Returns the reason in {@code state.waiting}. */
    public String waitingReason() {
        return Json.text(tree.path("state").path("waiting"), "reason");
    }

    /** Returns the exit code in {@code state.terminated}. */
    public int exitCode() {
        return terminated().path("exitCode").asInt();
    }

    /** Returns the time of the end in {@code state.terminated}, or null if there is none. */
    public @Nullable Instant finishedAt() {
        return ViewFields.time(terminated().path("finishedAt"));
    }

    /** Returns the message in {@code state.terminated}. */
    public String terminationMessage() {
        return Json.text(terminated(), "message");
    }

    /** Why it has ended, such as {@code OOMKilled}; empty if it has not. */
    public String terminationReason() {
        return Json.text(terminated(), "reason");
    }

    /** This status if the container has ended, and else one with the state of its previous instance. */
    public ContainerStatusView lastEnd() {
        return terminated().isMissingNode()
                ? new ContainerStatusView(Json.object().set("state", tree.path("lastState")))
                : this;
    }

    private JsonNode terminated() {
        return tree.path("state").path("terminated");
    }

    /** The resources with which the container runs. */
    public ResourceRequirementsView resources() {
        return new ResourceRequirementsView(tree.path("resources"));
    }

    public ResourceListView allocatedResources() {
        return new ResourceListView(tree.path("allocatedResources"));
    }
}
