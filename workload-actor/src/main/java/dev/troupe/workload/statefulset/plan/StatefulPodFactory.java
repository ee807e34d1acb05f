package dev.troupe.workload.statefulset.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.StopAfter;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.protocol.pod.ExclusivePods;
import dev.troupe.workload.plan.Owners;
import dev.troupe.workload.plan.PodFactory;
import dev.troupe.workload.revision.plan.Revision;
import java.util.HashSet;
import java.util.Set;

/** Creates the pods of StatefulSets, each with its own name, DNS name and volumes. */
public final class StatefulPodFactory {
    private StatefulPodFactory() {}

    /**
     * The pod is exclusive: it must have stopped before another node starts its successor.
     *
     * @param stopAfter for pods whose template does not choose
     */
    public static ObjectNode pod(StatefulSetFacts set, int ordinal, Revision revision, StopAfter stopAfter) {
        String name = set.podName(ordinal);
        ObjectNode owner = Owners.controllerReference("apps/v1", "StatefulSet", set.object());
        ObjectNode pod =
                PodFactory.pod(revision.template(), set.object().key().namespace(), name, set.name() + '-', owner);
        ObjectNode metadata = Json.child(pod, "metadata");
        Json.child(metadata, "labels")
                .put(StatefulPod.NAME, name)
                .put(StatefulPod.INDEX, Integer.toString(ordinal))
                .put(StatefulPod.REVISION, revision.name());
        if (!ExclusivePods.is(pod)) {
            ExclusivePods.mark(Json.child(metadata, "annotations"), stopAfter);
        }
        ObjectNode spec = Json.child(pod, "spec").put("hostname", name);
        if (set.serviceName().isEmpty()) {
            spec.remove("subdomain");
        } else {
            spec.put("subdomain", set.serviceName());
        }
        addClaims(set, ordinal, spec);
        return pod;
    }

    /** A claim replaces a volume of the template with the same name. */
    private static void addClaims(StatefulSetFacts set, int ordinal, ObjectNode spec) {
        if (set.claimTemplates().isEmpty()) {
            return;
        }
        ArrayNode volumes = Json.array();
        Set<String> claimed = new HashSet<>();
        for (ObjectNode template : set.claimTemplates()) {
            String name = ObjectMetaView.of(template).name();
            if (claimed.add(name)) {
                volumes.addObject()
                        .put("name", name)
                        .putObject("persistentVolumeClaim")
                        .put("claimName", Claims.key(set, template, ordinal).name());
            }
        }
        for (JsonNode volume : spec.path("volumes")) {
            if (!claimed.contains(Json.text(volume, "name"))) {
                volumes.add(volume);
            }
        }
        spec.set("volumes", volumes);
    }

    /** A merge patch that restores the labels which identify a pod. */
    public static ObjectNode identifying(StatefulPod pod) {
        ObjectNode patch = Json.object();
        patch.putObject("metadata")
                .put("uid", pod.pod().uid())
                .putObject("labels")
                .put(StatefulPod.NAME, pod.pod().key().name())
                .put(StatefulPod.INDEX, Integer.toString(pod.ordinal()));
        return patch;
    }
}
