package dev.troupe.workload.statefulset.plan;

import static dev.troupe.workload.plan.StatusPatch.putUnlessZero;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.workload.plan.GuardedTemplate;
import dev.troupe.workload.plan.PodSummary;
import dev.troupe.workload.statefulset.plan.StatefulSetPlan.Revisions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Computes the status of a StatefulSet from its pods. */
public final class StatefulSetStatus {
    private StatefulSetStatus() {}

    /** The status; zero fields are omitted as in Kubernetes. */
    public static ObjectNode of(StatefulSetFacts set, List<StatefulPod> pods, Revisions revisions, Instant now) {
        String current = revisions.current().name();
        String update = revisions.update().name();
        int ready = 0;
        int available = 0;
        int currents = 0;
        int updated = 0;
        for (StatefulPod each : pods) {
            boolean runs = each.pod().phase().equals("Running");
            ready += runs && each.pod().ready() ? 1 : 0;
            available += runs && each.pod().available(set.minReadySeconds(), now) ? 1 : 0;
            boolean counts = !each.pod().terminating();
            currents += counts && each.revision().equals(current) ? 1 : 0;
            updated += counts && each.revision().equals(update) ? 1 : 0;
        }
        boolean complete = updated == set.replicas() && ready == set.replicas() && pods.size() == set.replicas();
        ObjectNode status = Json.object().put("replicas", pods.size()).put("availableReplicas", available);
        putUnlessZero(status, "observedGeneration", GuardedTemplate.observedGeneration(set.object()));
        putUnlessZero(status, "readyReplicas", ready);
        putUnlessZero(status, "currentReplicas", complete ? updated : currents);
        putUnlessZero(status, "updatedReplicas", updated);
        status.put("currentRevision", complete ? update : current)
                .put("updateRevision", update)
                .put("collisionCount", set.status().path("collisionCount").asInt());
        JsonNode conditions = set.status().get("conditions");
        if (conditions != null) {
            status.set("conditions", conditions);
        }
        return status;
    }

    /** The status at the start of an update: it names the new revision, but the set's generation is not processed yet. */
    public static ObjectNode learning(StatefulSetFacts set, List<StatefulPod> pods, Revisions revisions, Instant now) {
        ObjectNode status = of(set, pods, revisions, now);
        status.remove("observedGeneration");
        putUnlessZero(
                status,
                "observedGeneration",
                set.status().path("observedGeneration").asLong());
        return status;
    }

    /**
     * Whether the status names the revision of the current template. It must before any pod changes, because it is the
     * only record of the revision before an update.
     */
    public static boolean knows(StatefulSetFacts set, Revisions revisions) {
        return !set.currentRevision().isEmpty()
                && Json.text(set.status(), "updateRevision")
                        .equals(revisions.update().name());
    }

    /** The time until the next ready pod becomes available; null if there is none. */
    public static @Nullable Duration untilAvailable(StatefulSetFacts set, List<StatefulPod> pods, Instant now) {
        return PodSummary.untilAvailable(pods.stream().map(StatefulPod::pod).toList(), set.minReadySeconds(), now);
    }
}
