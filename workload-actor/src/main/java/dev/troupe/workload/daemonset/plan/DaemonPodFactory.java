package dev.troupe.workload.daemonset.plan;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.view.PodView;
import dev.troupe.workload.plan.Owners;
import dev.troupe.workload.plan.PodFactory;

/** Creates daemon pods. Each requires its node by affinity, so that the scheduler binds it there. */
public final class DaemonPodFactory {
    private DaemonPodFactory() {}

    /**
     * @param name the name of the pod
     * @param node the name of its node
     * @param hash the hash of the current revision
     */
    public static ObjectNode pod(DaemonSetFacts set, String name, String node, String hash) {
        ObjectNode owner = Owners.controllerReference("apps/v1", "DaemonSet", set.object());
        ObjectNode pod = PodFactory.pod(set.template(), set.object().key().namespace(), name, set.name() + "-", owner);
        ObjectNode labels = Json.child(Json.child(pod, "metadata"), "labels").put(DaemonPod.HASH, hash);
        if (!set.templateGeneration().isEmpty()) {
            labels.put(DaemonPod.GENERATION, set.templateGeneration());
        }
        ObjectNode spec = Json.child(pod, "spec");
        spec.set("tolerations", DaemonTolerations.of(PodView.of(pod).spec()));
        // It replaces other required terms: the node matches them already.
        Json.child(
                        Json.child(Json.child(spec, "affinity"), "nodeAffinity"),
                        "requiredDuringSchedulingIgnoredDuringExecution")
                .putArray("nodeSelectorTerms")
                .addObject()
                .putArray("matchFields")
                .addObject()
                .put("key", "metadata.name")
                .put("operator", "In")
                .putArray("values")
                .add(node);
        return pod;
    }
}
