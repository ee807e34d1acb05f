package dev.troupe.workload.claim;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.pod.PodResourceClaims;
import dev.troupe.testkit.ActorTime;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.ManualClock;
import dev.troupe.testkit.RecordedEvents;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;

/** A cluster in memory with pods and claims. */
final class ClaimWorld {
    final ActorTestKit testKit = ActorTestKit.create(ActorTime.config());
    final ManualClock clock = new ManualClock().driving(ActorTime.of(testKit.system())::advance);
    final InMemoryCluster cluster = new InMemoryCluster(clock);
    final RecordedEvents events = new RecordedEvents();
    final Controller.Context context = new Controller.Context(cluster, cluster, events, clock);

    StoredObject create(String kind, String name, String spec) {
        ObjectNode object = Json.object()
                .put("apiVersion", kind.equals("Pod") ? "v1" : "resource.k8s.io/v1")
                .put("kind", kind);
        ObjectNode metadata = object.putObject("metadata").put("name", name);
        if (kind.equals("Pod") || kind.startsWith("ResourceClaim")) {
            metadata.put("namespace", "default");
        }
        return cluster.put(object.set("spec", Json.read(spec.replace('\'', '"'))));
    }

    /** @param source the field of its entry {@code gpu} */
    StoredObject pod(String name, String node, String source) {
        return create(
                "Pod",
                name,
                "{'nodeName':'%s','containers':[{'name':'c','image':'i'}],'resourceClaims':[{'name':'gpu',%s}]}"
                        .formatted(node, source));
    }

    /** Does what the scheduler does. */
    StoredObject allocate(StoredObject claim, String tolerations, StoredObject... pods) {
        return cluster.edit(claim.key(), tree -> {
            Json.child(tree, "metadata").putArray("finalizers").add(PodResourceClaims.FINALIZER);
            ObjectNode status = tree.putObject("status");
            String result = "{'driver':'d','pool':'p','device':'gpu-0','tolerations':[" + tolerations + "]}";
            status.putObject("allocation")
                    .putObject("devices")
                    .putArray("results")
                    .add(Json.read(result.replace('\'', '"')));
            for (StoredObject pod : pods) {
                status.withArray("reservedFor")
                        .addObject()
                        .put("resource", "pods")
                        .put("name", pod.key().name())
                        .put("uid", pod.header().uid());
            }
        });
    }
}
