package dev.troupe.node.usage;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.Timestamps;
import dev.troupe.node.plan.config.CgroupNames;
import dev.troupe.node.plan.config.CgroupPlan;
import dev.troupe.protocol.object.StoredObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * A container that runs according to its pod's status.
 *
 * @param id the id that the runtime has given the container
 * @param image the image of the container, as its pod's status shows it
 * @param group the control group of the container; empty if only the runtime knows it
 */
public record RunningContainer(String id, String name, String image, Instant startedAt, String group) {
    private static final List<String> LISTS =
            List.of("initContainerStatuses", "containerStatuses", "ephemeralContainerStatuses");

    /** @param root the agent's own control group; empty if there is none */
    public static List<RunningContainer> of(StoredObject pod, String root) {
        JsonNode status = pod.tree().path("status");
        String parent = root.isEmpty()
                ? ""
                : CgroupPlan.podCgroup(
                        Json.text(status, "qosClass"), pod.header().uid(), root);
        List<RunningContainer> running = new ArrayList<>();
        for (String list : LISTS) {
            for (JsonNode container : status.path(list)) {
                Instant startedAt = Timestamps.parse(
                        container.at("/state/running/startedAt").asText(""));
                String url = Json.text(container, "containerID");
                String id = url.substring(url.lastIndexOf('/') + 1);
                if (startedAt != null && !id.isEmpty()) {
                    running.add(new RunningContainer(
                            id,
                            Json.text(container, "name"),
                            Json.text(container, "image"),
                            startedAt,
                            parent.isEmpty() ? "" : CgroupNames.container(parent, url)));
                }
            }
        }
        return running;
    }
}
