package dev.troupe.consistencytests.history;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;

/**
 * The pods of one ReplicaSet.
 *
 * @param replicaSet its name
 * @param desired its desired replicas
 * @param active pods that it owns and that are neither terminating nor ended
 * @param running those of them that run
 */
public record ReplicaCount(String replicaSet, int desired, int active, int running) {
    /** Counts the pods of each of these ReplicaSets, both lists as the API gives them. */
    public static List<ReplicaCount> of(JsonNode replicaSets, JsonNode pods) {
        List<ReplicaCount> counts = new ArrayList<>();
        for (JsonNode set : replicaSets.path("items")) {
            int active = 0;
            int running = 0;
            for (JsonNode pod : pods.path("items")) {
                if (isOwned(pod, set.at("/metadata/uid").asText()) && isActive(pod)) {
                    active++;
                    running += phase(pod).equals("Running") ? 1 : 0;
                }
            }
            counts.add(new ReplicaCount(
                    set.at("/metadata/name").asText(), set.at("/spec/replicas").asInt(), active, running));
        }
        return counts;
    }

    private static boolean isOwned(JsonNode pod, String uid) {
        for (JsonNode owner : pod.at("/metadata/ownerReferences")) {
            if (owner.path("uid").asText().equals(uid)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isActive(JsonNode pod) {
        return pod.at("/metadata/deletionTimestamp").isMissingNode()
                && !phase(pod).equals("Succeeded")
                && !phase(pod).equals("Failed");
    }

    private static String phase(JsonNode pod) {
        return pod.at("/status/phase").asText();
    }

    /** Whether all together have the desired number, and each has exactly its own. */
    public static boolean converged(List<ReplicaCount> counts, int desired) {
        return counts.stream().mapToInt(ReplicaCount::desired).sum() == desired
                && counts.stream().allMatch(count -> count.active == count.desired && count.running == count.desired);
    }

    /** Whether it owns more pods than desired. */
    public boolean isTooMany() {
        return active > desired;
    }
}
