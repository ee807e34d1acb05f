package dev.troupe.cluster.nodelifecycle.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.Json;
import dev.troupe.api.Timestamps;
import dev.troupe.api.select.Taint;
import dev.troupe.protocol.object.StoredObject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a Node that the controller needs, parsed once for each change.
 *
 * @param managed whether an agent of Troupe runs on the node; others were created manually
 * @param zone its region and zone
 * @param unknownSince since when its Ready condition is Unknown; null if it is not
 */
public record NodeSummary(
        String name,
        boolean managed,
        boolean worker,
        String zone,
        List<Taint> taints,
        @Nullable Instant unknownSince) {

    public static NodeSummary of(StoredObject node) {
        JsonNode tree = node.view();
        Map<String, String> labels = node.header().labels();
        JsonNode ready = Conditions.find(tree, "Ready");
        return new NodeSummary(
                node.key().name(),
                tree.at("/status/nodeInfo/kubeletVersion").asText().contains("troupe"),
                !labels.containsKey("node-role.kubernetes.io/control-plane"),
                labels.getOrDefault("topology.kubernetes.io/region", "")
                        + '/'
                        + labels.getOrDefault("topology.kubernetes.io/zone", ""),
                Taint.of(tree.at("/spec/taints")),
                Json.text(ready, "status").equals("Unknown")
                        ? Timestamps.parse(Json.text(ready, "lastTransitionTime"))
                        : null);
    }

    /** The taint by which an administrator states that the machine is off; null without it. */
    public @Nullable Taint outOfService() {
        return taints.stream()
                .filter(taint -> taint.key().equals("node.kubernetes.io/out-of-service"))
                .findFirst()
                .orElse(null);
    }

    /** @param effect {@code NoSchedule} or {@code NoExecute} */
    public boolean hasUnreachableTaint(String effect) {
        return taints.stream()
                .anyMatch(taint -> taint.key().equals(NodeHealthPlan.UNREACHABLE)
                        && taint.effect().equals(effect));
    }
}
