package dev.troupe.cli.kube;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import java.util.ArrayList;
import java.util.List;

/**
 * What was created.
 *
 * @param others objects without pods
 * @param pods as the cluster returns them
 */
record PlayReport(List<ManifestTarget> others, List<JsonNode> pods) {
    /** In the form of {@code podman kube play}, with names instead of ids: all commands here take names. */
    List<String> lines() {
        Headings headings = new Headings();
        others.forEach(headings::put);
        List<String> lines = new ArrayList<>(headings.lines(":"));
        for (JsonNode pod : pods) {
            JsonNode containers = pod.path("spec").path("containers");
            lines.add("Pod:");
            lines.add(Json.text(pod.path("metadata"), "name"));
            lines.add(containers.size() == 1 ? "Container:" : "Containers:");
            containers.forEach(container -> lines.add(Json.text(container, "name")));
            lines.add("");
        }
        return lines;
    }

    /** The ports at which clients outside reach the pods. */
    List<String> openPorts() {
        List<String> lines = new ArrayList<>();
        for (JsonNode pod : pods) {
            for (String port : PublishedPort.open(pod)) {
                lines.add("pod " + Json.text(pod.path("metadata"), "name") + ": " + port);
            }
        }
        return lines;
    }
}
