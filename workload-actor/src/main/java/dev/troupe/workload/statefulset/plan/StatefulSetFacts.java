package dev.troupe.workload.statefulset.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.select.LabelSelector;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.workload.deployment.plan.DeploymentFacts;
import dev.troupe.workload.plan.ObjectFacts;
import dev.troupe.workload.revision.plan.RevisionOwner;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The controller's view of a StatefulSet.
 *
 * @param start the lowest ordinal
 * @param parallel whether pods start and stop at once instead of one after the other
 * @param rolling whether the controller replaces outdated pods; otherwise users delete them
 * @param partition an update replaces only pods from this position on; null if the set has none
 * @param maxUnavailable how many replicas an update may leave unavailable, at least 1; null if the set lacks the field
 * @param serviceName the Service for the DNS names of its pods, empty for none
 * @param claimTemplates the PersistentVolumeClaims of each pod
 * @param deletesClaims whether claims are deleted with the set
 * @param deletesScaledClaims whether a claim is deleted with its pod when the set is scaled down
 * @param status its status as a tree, an empty object if there is none
 */
public record StatefulSetFacts(
        StoredObject object,
        int replicas,
        int start,
        boolean parallel,
        boolean rolling,
        @Nullable Integer partition,
        @Nullable Integer maxUnavailable,
        int minReadySeconds,
        int revisionHistoryLimit,
        String serviceName,
        LabelSelector selector,
        JsonNode matchLabels,
        ObjectNode template,
        List<ObjectNode> claimTemplates,
        boolean deletesClaims,
        boolean deletesScaledClaims,
        long generation,
        ObjectNode status)
        implements ObjectFacts {

    public static StatefulSetFacts of(StoredObject object) {
        ObjectNode tree = object.tree();
        JsonNode spec = tree.path("spec");
        JsonNode strategy = spec.path("updateStrategy");
        JsonNode rollingUpdate = strategy.path("rollingUpdate");
        JsonNode retention = spec.path("persistentVolumeClaimRetentionPolicy");
        List<ObjectNode> claims = new ArrayList<>();
        spec.path("volumeClaimTemplates").forEach(claim -> claims.add((ObjectNode) claim));
        int replicas = spec.path("replicas").asInt(1);
        return new StatefulSetFacts(
                object,
                replicas,
                spec.path("ordinals").path("start").asInt(0),
                Json.text(spec, "podManagementPolicy").equals("Parallel"),
                !Json.text(strategy, "type").equals("OnDelete"),
                rollingUpdate.isObject()
                        ? (Integer) rollingUpdate.path("partition").asInt(0)
                        : null,
                maxUnavailable(rollingUpdate.path("maxUnavailable"), replicas),
                spec.path("minReadySeconds").asInt(0),
                spec.path("revisionHistoryLimit").asInt(10),
                Json.text(spec, "serviceName"),
                LabelSelector.of(spec.path("selector")),
                spec.path("selector").path("matchLabels"),
                spec.get("template") instanceof ObjectNode template ? template : Json.object(),
                List.copyOf(claims),
                Json.text(retention, "whenDeleted").equals("Delete"),
                Json.text(retention, "whenScaled").equals("Delete"),
                ObjectMetaView.of(tree).generation(),
                tree.get("status") instanceof ObjectNode status ? status : Json.object());
    }

    /** A percentage is rounded down. */
    private static @Nullable Integer maxUnavailable(JsonNode value, int replicas) {
        return value.isMissingNode() ? null : Math.max(1, DeploymentFacts.portion(value, replicas, false));
    }

    public String podName(int ordinal) {
        return name() + '-' + ordinal;
    }

    /** Whether the set should have a pod with this ordinal. */
    public boolean includes(int ordinal) {
        return ordinal >= start && ordinal - start < replicas;
    }

    /** The name of the revision before the current update, empty if there is none yet. */
    public String currentRevision() {
        return Json.text(status, "currentRevision");
    }

    public RevisionOwner revisionOwner() {
        int collisions = status.path("collisionCount").asInt();
        return new RevisionOwner(object, "StatefulSet", selector, template, collisions, revisionHistoryLimit);
    }
}
