package dev.troupe.api.select;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A toleration of a pod.
 *
 * @param key the key of the taints that it tolerates, or empty for every key
 * @param exists whether it matches any value (operator {@code Exists})
 * @param effect the effect of the taints that it tolerates, or empty for every effect
 * @param seconds how long it tolerates a NoExecute taint; null for unlimited
 */
public record Toleration(
        String key,
        boolean exists,
        String value,
        String effect,
        @Nullable Long seconds) {

    public static List<Toleration> of(JsonNode tolerations) {
        List<Toleration> list = new ArrayList<>();
        for (JsonNode toleration : tolerations) {
            list.add(new Toleration(
                    Json.text(toleration, "key"),
                    Json.text(toleration, "operator").equals("Exists"),
                    Json.text(toleration, "value"),
                    Json.text(toleration, "effect"),
                    toleration.hasNonNull("tolerationSeconds")
                            ? toleration.get("tolerationSeconds").asLong()
                            : null));
        }
        return List.copyOf(list);
    }

    public boolean tolerates(Taint taint) {
        return (effect.isEmpty() || effect.equals(taint.effect()))
                && (key.isEmpty() || key.equals(taint.key()))
                && (exists || value.equals(taint.value()));
    }
}
