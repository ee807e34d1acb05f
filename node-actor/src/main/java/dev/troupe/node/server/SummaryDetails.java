package dev.troupe.node.server;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.kubeletapi.UsageSummary;
import dev.troupe.protocol.metrics.ContainerUsage;
import dev.troupe.protocol.metrics.NodeStats;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** Completes a {@link UsageSummary} with the details of memory, and with networks, disks and processes. */
final class SummaryDetails {
    private static final String TIME = "time";
    private static final String NAME = "name";
    private static final String START = "startTime";
    private static final String SWAP = "swapUsageBytes";

    private final NodeStats stats;
    private final boolean whole;

    private SummaryDetails(NodeStats stats, boolean whole) {
        this.stats = stats;
        this.whole = whole;
    }

    /** @param whole false for processors and memory only */
    static void add(ObjectNode summary, NodeStats stats, boolean whole) {
        SummaryDetails details = new SummaryDetails(stats, whole);
        details.node(Json.child(summary, "node"));
        summary.path("pods").forEach(pod -> details.pod((ObjectNode) pod));
    }

    private void node(ObjectNode node) {
        memory(node.put(START, stats.startedAt().toString()), stats.memory());
        ArrayNode parts = node.putArray("systemContainers");
        for (NodeStats.SystemContainer part : stats.systemContainers()) {
            ContainerUsage usage = part.usage();
            ObjectNode entry = parts.addObject()
                    .put(NAME, usage.name())
                    .put(START, usage.startedAt().toString());
            UsageSummary.put(entry, usage.usage());
            memory(entry, part.memory());
        }
        if (whole) {
            network(node, stats.network());
            node.set("rlimit", timed(stats.rlimit(), stats.at()));
        }
        NodeStats.Disks disks = stats.disks();
        if (disks != null) {
            node.set("fs", timed(disks.node(), disks.at()));
            if (disks.images() != null) {
                ObjectNode images = timed(disks.images(), disks.at());
                node.putObject("runtime").setAll(Map.of("imageFs", images, "containerFs", images));
            }
        }
    }

    private void pod(ObjectNode entry) {
        String uid = Json.text(entry.path("podRef"), "uid");
        NodeStats.Pod pod = stats.pods().get(uid);
        if (pod == null) {
            return;
        }
        entry.put(START, pod.startedAt().toString());
        pod.containers().values().stream().reduce(NodeStats.Memory::plus).ifPresent(sum -> memory(entry, sum));
        containers(entry, pod.containers(), this::memory);
        if (whole) {
            network(entry, pod.network());
            entry.putObject("process_stats").put("process_count", pod.processes());
        }
        NodeStats.Disks disks = stats.disks();
        NodeStats.PodDisks own = disks == null ? null : disks.pods().get(uid);
        if (disks != null && own != null) {
            disks(entry, own, disks.at());
        }
    }

    private static void disks(ObjectNode pod, NodeStats.PodDisks disks, Instant at) {
        containers(pod, disks.rootfs(), (container, space) -> container.set("rootfs", timed(space, at)));
        containers(pod, disks.logs(), (container, space) -> container.set("logs", timed(space, at)));
        pod.set("ephemeral-storage", timed(disks.ephemeral(), at));
        for (NodeStats.Volume volume : disks.volumes()) {
            ObjectNode entry = timed(volume.space(), at).put(NAME, volume.name());
            if (!volume.claim().isEmpty()) {
                entry.putObject("pvcRef")
                        .put(NAME, volume.claim())
                        .put("namespace", Json.text(pod.path("podRef"), "namespace"));
            }
            pod.withArray("volume").add(entry);
        }
    }

    private static <T> void containers(ObjectNode pod, Map<String, T> byName, BiConsumer<ObjectNode, T> add) {
        for (JsonNode container : pod.path("containers")) {
            T value = byName.get(Json.text(container, NAME));
            if (value != null) {
                add.accept((ObjectNode) container, value);
            }
        }
    }

    private void memory(ObjectNode entry, NodeStats.Memory memory) {
        ObjectNode fields = Json.toTree(memory);
        fields.remove(SWAP);
        if (memory.availableBytes() == null) {
            fields.remove("availableBytes");
        }
        Json.child(entry, "memory").setAll(fields);
        entry.putObject("swap").put(TIME, stats.at().toString()).put(SWAP, memory.swapUsageBytes());
    }

    /** The first interface is the main one. */
    private void network(ObjectNode entry, List<NodeStats.Interface> interfaces) {
        if (!interfaces.isEmpty()) {
            ObjectNode network = timed(interfaces.getFirst(), stats.at());
            interfaces.stream().map(Json::toTree).forEach(network.putArray("interfaces")::add);
            entry.set("network", network);
        }
    }

    private static ObjectNode timed(Record values, Instant at) {
        return Json.toTree(values).put(TIME, at.toString());
    }
}
