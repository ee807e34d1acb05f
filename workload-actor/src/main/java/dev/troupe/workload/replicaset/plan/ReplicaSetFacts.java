package dev.troupe.workload.replicaset.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.select.LabelSelector;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.workload.plan.ObjectFacts;
import dev.troupe.workload.plan.StoredTemplate;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The controllers' view of a ReplicaSet or a ReplicationController.
 *
 * @param object the parsed object
 * @param controllerUid the uid of the Deployment that controls it, empty for none
 * @param replicas the desired number of pods
 * @param stored its pod template
 * @param status its status as a tree, an empty object if there is none
 */
public record ReplicaSetFacts(
        StoredObject object,
        String controllerUid,
        Map<String, String> annotations,
        int replicas,
        int minReadySeconds,
        LabelSelector selector,
        StoredTemplate stored,
        long generation,
        Instant createdAt,
        ObjectNode status)
        implements ObjectFacts {

    public static ReplicaSetFacts of(StoredObject object) {
        JsonNode tree = object.view();
        ObjectMetaView metadata = ObjectMetaView.of(tree);
        JsonNode spec = tree.path("spec");

        return new ReplicaSetFacts(
                object,
                object.header().controllerUid(),
                metadata.annotations(),
                spec.path("replicas").asInt(1),
                spec.path("minReadySeconds").asInt(0),
                selector(object.key(), spec.path("selector")),
                new StoredTemplate(object, "/spec/template"),
                metadata.generation(),
                metadata.creationTimestamp(),
                tree.get("status") instanceof ObjectNode status ? status.deepCopy() : Json.object());
    }

    /** A ReplicationController selects by a map of labels. */
    private static LabelSelector selector(ResourceKey key, JsonNode selector) {
        return LabelSelector.of(
                key.resource().equals(Resources.REPLICATION_CONTROLLERS)
                        ? Json.object().set("matchLabels", selector)
                        : selector);
    }

    /** Returns its pod template, which nobody may change. */
    public ObjectNode template() {
        return stored.view();
    }

    /** The number of pods in its status. */
    public int observedReplicas() {
        return status.path("replicas").asInt();
    }

    /** The number of its pods that are being deleted; null if its controller has not reported it. */
    public @Nullable Integer terminatingReplicas() {
        if (status.hasNonNull("terminatingReplicas")) {
            return status.path("terminatingReplicas").asInt();
        }
        if (status.has("observedGeneration")) {
            return null;
        }
        return 0;
    }

    public int readyReplicas() {
        return status.path("readyReplicas").asInt();
    }

    public int availableReplicas() {
        return status.path("availableReplicas").asInt();
    }

    public long observedGeneration() {
        return status.path("observedGeneration").asLong();
    }

    /** The annotation as a number, 0 if absent. */
    public long annotatedNumber(String name) {
        try {
            return Long.parseLong(annotations.getOrDefault(name, "0"));
        } catch (NumberFormatException e) {
            return 0;
        }
    }
}
