package dev.troupe.workload.claim.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.select.Taint;
import dev.troupe.api.select.Toleration;
import dev.troupe.protocol.object.StoredObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The NoExecute taints in one ResourceSlice.
 *
 * @param node empty if the devices are not those of one node
 * @param created the time for taints that have none
 * @param byDevice only the devices with such taints
 */
public record DeviceTaints(
        String driver, String pool, long generation, String node, Instant created, Map<String, List<Taint>> byDevice) {
    /** A longer toleration is as good as one without a limit, and could overflow. */
    private static final long LONGEST_SECONDS = Integer.MAX_VALUE;

    public static DeviceTaints of(StoredObject slice) {
        JsonNode spec = slice.view().path("spec");
        Map<String, List<Taint>> byDevice = new HashMap<>();
        for (JsonNode device : spec.path("devices")) {
            List<Taint> taints = Taint.of(device.path("taints")).stream()
                    .filter(Taint::expels)
                    .toList();
            if (!taints.isEmpty()) {
                byDevice.put(Json.text(device, "name"), taints);
            }
        }
        return new DeviceTaints(
                Json.text(spec, "driver"),
                Json.text(spec.path("pool"), "name"),
                spec.path("pool").path("generation").asLong(),
                slice.header().nodeName(),
                slice.metadata().creationTimestamp(),
                Map.copyOf(byDevice));
    }

    /** Whether the other slice is of a later generation of this pool. */
    public boolean isOutdatedBy(DeviceTaints other) {
        return other.driver.equals(driver)
                && other.pool.equals(pool)
                && other.node.equals(node)
                && other.generation > generation;
    }

    /** A node chooses the name of its pool freely, so its slice has no say about the pods of other nodes. */
    public boolean reaches(StoredObject pod) {
        return node.isEmpty() || node.equals(pod.header().nodeName());
    }

    /** When the users of the claim must leave; empty if it has none of these devices, or tolerates their taints for ever. */
    public Optional<Instant> deadline(StoredObject claim) {
        List<Instant> deadlines = new ArrayList<>();
        for (JsonNode result : claim.view().at("/status/allocation/devices/results")) {
            if (Json.text(result, "driver").equals(driver)
                    && Json.text(result, "pool").equals(pool)) {
                List<Toleration> tolerations = Toleration.of(result.path("tolerations"));
                for (Taint taint : byDevice.getOrDefault(Json.text(result, "device"), List.of())) {
                    deadline(taint, created, tolerations).ifPresent(deadlines::add);
                }
            }
        }
        return deadlines.stream().min(Comparator.naturalOrder());
    }

    /** When a NoExecute taint stops being tolerated; empty for never. */
    static Optional<Instant> deadline(Taint taint, Instant created, List<Toleration> tolerations) {
        Long shortest = null;
        for (Toleration toleration : tolerations) {
            if (toleration.tolerates(taint)) {
                Long seconds = toleration.seconds();
                if (seconds == null) {
                    return Optional.empty();
                }
                shortest = shortest == null ? seconds : Long.valueOf(Math.min(shortest, seconds));
            }
        }
        long seconds = shortest == null ? 0 : Math.clamp(shortest, 0, LONGEST_SECONDS);
        return Optional.of(Objects.requireNonNullElse(taint.addedAt(), created).plusSeconds(seconds));
    }
}
