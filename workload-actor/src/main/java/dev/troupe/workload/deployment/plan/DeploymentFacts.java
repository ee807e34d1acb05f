package dev.troupe.workload.deployment.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.select.LabelSelector;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.workload.plan.ObjectFacts;
import java.util.Map;

/**
 * The controller's view of a Deployment.
 *
 * @param recreate whether the strategy is Recreate; else it is RollingUpdate
 * @param maxSurge how many pods may exist above {@code replicas}; 0 for Recreate
 * @param maxUnavailable how many of {@code replicas} may be unavailable; 0 for Recreate
 * @param revisionHistoryLimit {@link Integer#MAX_VALUE} to keep all
 * @param progressDeadlineSeconds {@link Integer#MAX_VALUE} for no deadline
 * @param selectorTree the selector as a tree
 * @param status its status as a tree, an empty object if there is none
 */
public record DeploymentFacts(
        StoredObject object,
        boolean paused,
        int replicas,
        boolean recreate,
        int maxSurge,
        int maxUnavailable,
        int minReadySeconds,
        int revisionHistoryLimit,
        int progressDeadlineSeconds,
        Map<String, String> annotations,
        LabelSelector selector,
        ObjectNode selectorTree,
        ObjectNode template,
        long generation,
        ObjectNode status)
        implements ObjectFacts {

    public static DeploymentFacts of(StoredObject object) {
        ObjectNode tree = object.tree();
        ObjectMetaView metadata = ObjectMetaView.of(tree);
        JsonNode spec = tree.path("spec");

        int replicas = spec.path("replicas").asInt(1);
        boolean recreate = Json.text(spec.path("strategy"), "type").equals("Recreate");
        JsonNode rolling = spec.path("strategy").path("rollingUpdate");
        int surge = recreate ? 0 : portion(rolling.path("maxSurge"), replicas, true);
        int unavailable = recreate ? 0 : portion(rolling.path("maxUnavailable"), replicas, false);
        if (!recreate && surge == 0 && unavailable == 0) {
            // Both round to zero, but a rollout needs at least one.
            unavailable = 1;
        }
        return new DeploymentFacts(
                object,
                spec.path("paused").asBoolean(false),
                replicas,
                recreate,
                Math.min(surge, Integer.MAX_VALUE - replicas),
                Math.min(unavailable, replicas),
                spec.path("minReadySeconds").asInt(0),
                spec.path("revisionHistoryLimit").asInt(Integer.MAX_VALUE),
                spec.path("progressDeadlineSeconds").asInt(Integer.MAX_VALUE),
                metadata.annotations(),
                LabelSelector.of(spec.path("selector")),
                spec.get("selector") instanceof ObjectNode selector ? selector : Json.object(),
                spec.get("template") instanceof ObjectNode template ? template : Json.object(),
                metadata.generation(),
                tree.get("status") instanceof ObjectNode status ? status : Json.object());
    }

    public boolean hasDeadline() {
        return progressDeadlineSeconds != Integer.MAX_VALUE;
    }

    /** The maximum number of pods during a rollout. */
    public int maxReplicas() {
        return replicas == 0 ? 0 : replicas + maxSurge;
    }

    /** A number, or a percentage of {@code total}: rounded up for surge, down for unavailability. */
    public static int portion(JsonNode value, int total, boolean up) {
        String text = value.asText("25%");
        if (!text.endsWith("%")) {
            return value.asInt(0);
        }
        // The API accepts any number of digits.
        long percent = (long) Math.min(Double.parseDouble(text.substring(0, text.length() - 1)), Integer.MAX_VALUE);
        return Math.clamp(up ? Math.ceilDiv(percent * total, 100) : percent * total / 100, 0, Integer.MAX_VALUE);
    }
}
