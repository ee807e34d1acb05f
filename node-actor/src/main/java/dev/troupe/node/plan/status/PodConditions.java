package dev.troupe.node.plan.status;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.Json;
import dev.troupe.node.plan.PodWorkerState;
import dev.troupe.node.plan.Pods;
import dev.troupe.protocol.node.ShutdownNotice;
import dev.troupe.protocol.pod.NodeLost;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodReadinessGate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The conditions that the agent maintains. Those of others (readiness gates) stay as they are; of PodScheduled only the
 * observed generation changes.
 */
final class PodConditions {
    private final Pod pod;
    private final ArrayNode conditions;
    private final Instant now;
    private boolean shuttingDown;

    /** @param current the conditions that the API has */
    PodConditions(Pod pod, JsonNode current, Instant now) {
        this.pod = pod;
        this.conditions = Conditions.copy(current);
        this.now = now;
    }

    /**
     * @param sandboxProblem why the pod's sandbox and network are not ready; empty if they are
     * @param phase the pod's phase
     */
    ArrayNode update(String sandboxProblem, String phase, ArrayNode init, ArrayNode containers) {
        // PodScheduled also applies to the current spec, as in a kubelet.
        if (find("PodScheduled") instanceof ObjectNode scheduled
                && Json.text(scheduled, "status").equals("True")) {
            observe(scheduled);
        }
        if (Json.text(find(NodeLost.CONDITION), "status").equals("True")) {
            set(NodeLost.CONDITION, false, "NodeReturned", "");
        }
        boolean sandboxReady = sandboxProblem.isEmpty();
        set("PodReadyToStartContainers", sandboxReady, sandboxReady ? "" : "PodSandboxNotReady", sandboxProblem);
        initialized(phase, init, containers);
        switch (phase) {
            case "Succeeded" -> over("PodCompleted");
            case "Failed" -> over("PodFailed");
            default -> ready(init, containers);
        }
        return conditions;
    }

    /** From now on the pod is not ready, whatever its containers do. */
    void nodeShutsDown() {
        shuttingDown = true;
    }

    /** These two conditions exist only while there is something to report. */
    void resize(PodWorkerState.@Nullable Unmet unmet, boolean underWay, @Nullable String failure) {
        if (unmet == null) {
            remove("PodResizePending");
        } else {
            set("PodResizePending", true, unmet.why().reason(), unmet.why().message());
        }
        if (underWay) {
            set("PodResizeInProgress", true, failure == null ? "" : "Error", failure == null ? "" : failure);
        } else {
            remove("PodResizeInProgress");
        }
    }

    /** The node ended the pod for reasons of its own, which policies of Jobs do not count as a failure of the pod. */
    void disrupted(String message) {
        set("DisruptionTarget", true, "TerminationByKubelet", message);
    }

    /** Only pods with a rule that restarts all containers have this condition. */
    void allRestarting(boolean restarting, String phase) {
        String reason = switch (phase) {
            case "Succeeded" -> "PodCompleted";
            case "Failed" -> "PodFailed";
            default -> restarting ? "RestartAllContainersStarted" : "";
        };
        set(
                "AllContainersRestarting",
                restarting,
                reason,
                restarting ? "container exited with restart policy rule" : "");
    }

    private void over(String reason) {
        set("Ready", false, reason, "");
        set("ContainersReady", false, reason, "");
    }

    private void initialized(String phase, ArrayNode init, ArrayNode containers) {
        if (phase.equals("Succeeded")) {
            set("Initialized", true, "PodCompleted", "");
            return;
        }
        List<String> incomplete = new ArrayList<>();
        List<Container> specs = pod.getSpec().getInitContainers();
        boolean begun = false;
        for (JsonNode status : containers) {
            begun |= status.has("containerID");
        }
        for (int i = 0; i < specs.size(); i++) {
            JsonNode status = init.get(i);
            boolean complete = Pods.isSidecar(specs.get(i))
                    ? status.path("started").asBoolean() || begun
                    : status.path("ready").asBoolean();
            if (!complete) {
                incomplete.add(specs.get(i).getName());
            }
        }
        if (incomplete.isEmpty()) {
            set("Initialized", true, "", "");
        } else {
            set(
                    "Initialized",
                    false,
                    "ContainersNotInitialized",
                    "containers with incomplete status: " + list(incomplete));
        }
    }

    private void ready(ArrayNode init, ArrayNode containers) {
        List<String> unready = new ArrayList<>();
        List<Container> specs = pod.getSpec().getInitContainers();
        for (int i = 0; i < specs.size(); i++) {
            if (Pods.isSidecar(specs.get(i)) && !init.get(i).path("ready").asBoolean()) {
                unready.add(specs.get(i).getName());
            }
        }
        for (JsonNode status : containers) {
            if (!status.path("ready").asBoolean()) {
                unready.add(Json.text(status, "name"));
            }
        }
        String message = "containers with unready status: " + list(unready);
        if (!unready.isEmpty()) {
            set("Ready", false, "ContainersNotReady", message);
            set("ContainersReady", false, "ContainersNotReady", message);
            return;
        }
        String gates = closedGates();
        if (shuttingDown) {
            set("Ready", false, "NodeShutdown", ShutdownNotice.MESSAGE);
        } else {
            set("Ready", gates.isEmpty(), gates.isEmpty() ? "" : "ReadinessGatesNotReady", gates);
        }
        set("ContainersReady", true, "", "");
    }

    private String closedGates() {
        List<String> closed = new ArrayList<>();
        for (PodReadinessGate gate : pod.getSpec().getReadinessGates()) {
            String type = gate.getConditionType();
            JsonNode condition = find(type);
            if (condition.isMissingNode()) {
                closed.add("corresponding condition of pod readiness gate \"" + type + "\" does not exist.");
            } else if (!Json.text(condition, "status").equals("True")) {
                closed.add("the status of pod readiness gate \"" + type + "\" is not \"True\", but "
                        + Json.text(condition, "status"));
            }
        }
        return String.join(", ", closed);
    }

    private JsonNode find(String type) {
        return Conditions.in(conditions, type);
    }

    private void remove(String type) {
        Conditions.remove(conditions, type);
    }

    private void set(String type, boolean isTrue, String reason, String message) {
        ObjectNode condition = Conditions.set(conditions, type, isTrue ? "True" : "False", now);
        putUnlessEmpty(condition, "reason", reason);
        putUnlessEmpty(condition, "message", message);
        observe(condition);
    }

    private static void putUnlessEmpty(ObjectNode condition, String field, String text) {
        if (text.isEmpty()) {
            condition.remove(field);
        } else {
            condition.put(field, text);
        }
    }

    private void observe(ObjectNode condition) {
        Long generation = pod.getMetadata().getGeneration();
        if (generation != null) {
            condition.put("observedGeneration", Math.toIntExact(generation));
        }
    }

    private static String list(List<String> names) {
        return "[" + String.join(" ", names) + "]";
    }
}
