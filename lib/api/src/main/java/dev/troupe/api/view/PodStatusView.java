package dev.troupe.api.view;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.Json;
import dev.troupe.api.PodLifecycle;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The status of a pod. */
public final class PodStatusView {
    private final JsonNode tree;

    PodStatusView(JsonNode tree) {
        this.tree = tree;
    }

    public String phase() {
        return Json.text(tree, "phase");
    }

    /** Whether the phase is Succeeded or Failed: no container will start again. */
    public boolean isFinished() {
        String phase = phase();
        return PodLifecycle.isFinished(phase);
    }

    public String reason() {
        return Json.text(tree, "reason");
    }

    public String message() {
        return Json.text(tree, "message");
    }

    public String podIP() {
        return Json.text(tree, "podIP");
    }

    /** One address of each family; the first is {@link #podIP}. */
    public List<String> podIPs() {
        return tree.path("podIPs")
                .valueStream()
                .map(entry -> Json.text(entry, "ip"))
                .toList();
    }

    public String nominatedNodeName() {
        return Json.text(tree, "nominatedNodeName");
    }

    public @Nullable Instant startTime() {
        return ViewFields.time(tree.path("startTime"));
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

    public List<ContainerStatusView> containerStatuses() {
        return ViewFields.list(tree.path("containerStatuses"), ContainerStatusView::new);
    }

    public List<ContainerStatusView> initContainerStatuses() {
        return ViewFields.list(tree.path("initContainerStatuses"), ContainerStatusView::new);
    }

    /** The statuses of the containers, and then those of the init containers. */
    public List<ContainerStatusView> allContainerStatuses() {
        List<ContainerStatusView> all = new ArrayList<>(containerStatuses());
        all.addAll(initContainerStatuses());
        return all;
    }

    /** The status of a container or an init container; all its fields are empty if there is none. */
    public ContainerStatusView containerStatus(String name) {
        JsonNode status = named(tree.path("containerStatuses"), name);
        return new ContainerStatusView(
                status.isMissingNode() ? named(tree.path("initContainerStatuses"), name) : status);
    }

    private static JsonNode named(JsonNode statuses, String name) {
        for (JsonNode status : statuses) {
            if (Json.text(status, "name").equals(name)) {
                return status;
            }
        }
        return MissingNode.getInstance();
    }

    /** Which claim was made for an entry of the spec that names a template; empty until that is decided. */
    public Optional<PodResourceClaimView> resourceClaimStatus(String name) {
        JsonNode status = named(tree.path("resourceClaimStatuses"), name);
        return status.isMissingNode() ? Optional.empty() : Optional.of(new PodResourceClaimView(status));
    }

    /** The claim that the scheduler has made for the pod's extended resources; empty without one. */
    public String extendedResourceClaimName() {
        return Json.text(tree.path("extendedResourceClaimStatus"), "resourceClaimName");
    }

    public ResourceRequirementsView resources() {
        return new ResourceRequirementsView(tree.path("resources"));
    }

    public ResourceListView allocatedResources() {
        return new ResourceListView(tree.path("allocatedResources"));
    }

    /** Whether the condition of this type exists and has a {@code lastProbeTime}. */
    public boolean hasProbeTime(String type) {
        return Conditions.in(tree.path("conditions"), type).hasNonNull("lastProbeTime");
    }
}
