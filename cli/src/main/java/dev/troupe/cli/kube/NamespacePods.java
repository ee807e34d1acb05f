package dev.troupe.cli.kube;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.Json;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The pods of a namespace at one moment.
 *
 * @param replicaSets between Deployments and their pods
 * @param errors the last error in the events about an object, by its uid
 */
record NamespacePods(List<JsonNode> pods, List<JsonNode> replicaSets, Map<String, String> errors) {
    static NamespacePods read(KubeApi api, String namespace) {
        String core = "/api/v1/namespaces/" + namespace;
        return new NamespacePods(
                api.list(core + "/pods"),
                api.list("/apis/apps/v1/namespaces/" + namespace + "/replicasets"),
                errors(api.list(core + "/events?fieldSelector=type%3DWarning")));
    }

    /** Only of failed attempts: other warnings do not keep a pod from starting. */
    static Map<String, String> errors(List<JsonNode> events) {
        Map<String, String> errors = new HashMap<>();
        for (JsonNode event : events) {
            String reason = Json.text(event, "reason");
            if (reason.startsWith("Failed")) {
                errors.put(Json.text(event.path("involvedObject"), "uid"), reason + ": " + Json.text(event, "message"));
            }
        }
        return errors;
    }

    /** The pods that belong to a workload, by name; a pod belongs to itself. */
    List<JsonNode> of(JsonNode workload) {
        Set<String> owners = owners(workload);
        List<JsonNode> own = new ArrayList<>();
        for (JsonNode pod : pods) {
            if (owners.contains(uid(pod)) || isOwned(pod, owners)) {
                own.add(pod);
            }
        }
        own.sort(Comparator.comparing(pod -> Json.text(pod.path("metadata"), "name")));
        return own;
    }

    private Set<String> owners(JsonNode workload) {
        Set<String> owners = new HashSet<>(Set.of(uid(workload)));
        for (JsonNode set : replicaSets) {
            if (isOwned(set, Set.of(uid(workload)))) {
                owners.add(uid(set));
            }
        }
        return owners;
    }

    private static String uid(JsonNode object) {
        return Json.text(object.path("metadata"), "uid");
    }

    private static boolean isOwned(JsonNode object, Set<String> owners) {
        for (JsonNode owner : object.path("metadata").path("ownerReferences")) {
            if (owners.contains(Json.text(owner, "uid"))) {
                return true;
            }
        }
        return false;
    }

    /** How far a workload has come: as far as its worst pod. */
    PodStart start(Workload kind, JsonNode workload) {
        if (kind.hasEnded(workload)) {
            return kind == Workload.POD ? PodStart.of(workload) : PodStart.DONE;
        }
        if (!kind.isObserved(workload)) {
            return PodStart.UNDER_WAY;
        }
        PodStart worst = PodStart.DONE;
        int started = 0;
        int present = 0;
        for (JsonNode pod : of(workload)) {
            if (pod.path("metadata").has("deletionTimestamp")) {
                continue;
            }
            PodStart start = start(pod);
            present++;
            started += start.stage() == PodStart.Stage.STARTED ? 1 : 0;
            worst = start.compareTo(worst) > 0 ? start : worst;
        }
        if (worst.stage() != PodStart.Stage.STARTED || started >= kind.desiredPods(workload)) {
            return worst;
        }
        // The next pod of a StatefulSet waits until the one before is ready.
        return present > 0 ? PodStart.UNDER_WAY : PodStart.blocked(whyNone(workload));
    }

    private PodStart start(JsonNode pod) {
        PodStart start = PodStart.of(pod);
        String error = errors.getOrDefault(uid(pod), "");
        // Once its network exists, only images and containers are missing, and their errors are in its status.
        boolean hasError = start.stage() == PodStart.Stage.STARTING
                && !error.isEmpty()
                && !Conditions.isTrue(pod, "PodReadyToStartContainers");
        return (hasError ? PodStart.blocked(error) : start).of("pod " + Json.text(pod.path("metadata"), "name"));
    }

    private String whyNone(JsonNode workload) {
        for (String owner : owners(workload)) {
            String error = errors.get(owner);
            if (error != null) {
                return error;
            }
        }
        return "it has no pods yet";
    }
}
