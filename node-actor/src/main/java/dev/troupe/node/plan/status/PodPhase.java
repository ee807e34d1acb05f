package dev.troupe.node.plan.status;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.troupe.api.Json;
import dev.troupe.node.plan.Pods;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;

/** Calculates a pod's phase from the states of its containers. */
final class PodPhase {
    private PodPhase() {}

    /** @param running whether the pod is to keep running */
    static String of(Pod pod, ArrayNode init, ArrayNode containers, boolean running) {
        if (initFailed(pod, init, running)) {
            return "Failed";
        }
        int waiting = 0;
        int live = 0;
        int stopped = 0;
        int succeeded = 0;
        boolean goesOn = false;
        for (int i = 0; i < containers.size(); i++) {
            JsonNode status = containers.get(i);
            JsonNode state = status.path("state");
            if (state.has("running")) {
                live++;
            } else if (state.has("terminated")) {
                stopped++;
                int exitCode = state.path("terminated").path("exitCode").asInt();
                succeeded += exitCode == 0 ? 1 : 0;
                goesOn |= Pods.restarts(pod, pod.getSpec().getContainers().get(i), exitCode);
            } else if (status.path("lastState").has("terminated")) {
                // It waits for its restart: the pod has already been running.
                stopped++;
                goesOn = true;
            } else {
                waiting++;
            }
        }
        if (initPending(pod, init) || waiting > 0) {
            return "Pending";
        }
        if (live > 0) {
            return "Running";
        }
        if (stopped == 0) {
            return "Pending";
        }
        if (goesOn && running) {
            return "Running";
        }
        return succeeded == stopped ? "Succeeded" : "Failed";
    }

    private static boolean initFailed(Pod pod, ArrayNode init, boolean running) {
        List<Container> containers = pod.getSpec().getInitContainers();
        for (int i = 0; i < containers.size(); i++) {
            int exitCode = init.get(i)
                    .path("state")
                    .path("terminated")
                    .path("exitCode")
                    .asInt(0);
            if (!Pods.isSidecar(containers.get(i))
                    && exitCode != 0
                    && !(running && Pods.restarts(pod, containers.get(i), exitCode))) {
                return true;
            }
        }
        return false;
    }

    private static boolean initPending(Pod pod, ArrayNode init) {
        List<Container> containers = pod.getSpec().getInitContainers();
        for (int i = 0; i < containers.size(); i++) {
            JsonNode status = init.get(i);
            JsonNode state = status.path("state");
            boolean over = Pods.isSidecar(containers.get(i))
                    ? status.path("started").asBoolean()
                            || state.has("terminated")
                            || status.path("lastState").has("terminated")
                    : state.path("terminated").path("exitCode").asInt(1) == 0;
            if (!over) {
                return true;
            }
        }
        return false;
    }

    static String of(JsonNode status) {
        return Json.text(status, "phase");
    }
}
