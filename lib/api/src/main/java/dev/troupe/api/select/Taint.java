package dev.troupe.api.select;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A taint of a node.
 *
 * @param effect {@code NoSchedule}, {@code PreferNoSchedule} or {@code NoExecute}
 * @param addedAt when the taint was added, or null if it has no time
 */
public record Taint(
        String key, String value, String effect, @Nullable Instant addedAt) {

    public static List<Taint> of(JsonNode taints) {
        List<Taint> list = new ArrayList<>();
        for (JsonNode taint : taints) {
            String addedAt = Json.text(taint, "timeAdded");
            list.add(new Taint(
                    Json.text(taint, "key"),
                    Json.text(taint, "value"),
                    Json.text(taint, "effect"),
                    addedAt.isEmpty() ? null : Instant.parse(addedAt)));
        }
        return List.copyOf(list);
    }

    /** Whether pods without a toleration must not be scheduled on the node. */
    public boolean forbids() {
        return effect.equals("NoSchedule") || expels();
    }

    /** Whether pods without a toleration must also leave the node. */
    public boolean expels() {
        return effect.equals("NoExecute");
    }
}
