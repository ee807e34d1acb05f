package dev.troupe.history.logs;

import dev.troupe.api.Resources;
import dev.troupe.protocol.node.LogSearch;
import dev.troupe.protocol.object.PodWorkload;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.pod.MirrorPods;
import java.util.List;

/**
 * A pod whose logs are in a recording. Recordings store this record as JSON, so its fields must keep their names.
 *
 * @param uid as its node knows it
 * @param owners its workloads, as in {@code deployments.apps/web}
 */
public record LoggedPod(String namespace, String name, String uid, String node, List<String> owners) {
    public static LoggedPod of(StoredObject pod) {
        return new LoggedPod(
                pod.key().namespace(),
                pod.key().name(),
                MirrorPods.uidOnNode(pod),
                pod.header().nodeName(),
                PodWorkload.owners(pod.header()));
    }

    /** Whether a search asks for its logs. */
    public boolean isIn(LogSearch.Scope scope) {
        return namespace.equals(scope.namespace())
                && (scope.podUid().isEmpty() || scope.podUid().equals(uid))
                && (scope.object().isEmpty()
                        || owners.contains(scope.object())
                        || scope.object().equals(Resources.PODS + '/' + name));
    }
}
