package dev.troupe.node.plan.status;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.PodLifecycle;
import dev.troupe.api.Timestamps;
import dev.troupe.node.plan.DesiredPodState;
import dev.troupe.node.plan.ObservedPodState;
import dev.troupe.node.plan.PodWorkerState;
import dev.troupe.node.plan.Pods;
import dev.troupe.node.plan.Resizing;
import dev.troupe.node.plan.RestartRules;
import dev.troupe.node.plan.node.NodeFeatures;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.time.Instant;
import java.util.List;

/** The status of a pod as a kubelet would report it. */
public final class PodStatusPlan {
    private static final List<String> OWNED = List.of(
            "phase",
            "reason",
            "message",
            "conditions",
            "hostIP",
            "hostIPs",
            "podIP",
            "podIPs",
            "startTime",
            "initContainerStatuses",
            "containerStatuses",
            "ephemeralContainerStatuses",
            "observedGeneration",
            "resources",
            "allocatedResources");

    private PodStatusPlan() {}

    /**
     * The node's values in the status of its pods.
     *
     * @param addresses the node's own, the primary first
     * @param runtimeName the scheme of container ids, {@code containerd}
     * @param recursiveReadOnly see {@link NodeFeatures}
     */
    public record Host(List<String> addresses, String runtimeName, boolean recursiveReadOnly) {}

    /**
     * The whole status, as far as the agent manages it.
     *
     * @param current the status that the API has
     */
    public static ObjectNode status(
            Pod pod, JsonNode current, ObservedPodState observed, PodWorkerState workerState, Host host, Instant now) {
        ObjectNode status = Json.object();
        PodWorkerState.Rejection rejection = workerState.rejection();
        status.put("startTime", current.path("startTime").asText(Timestamps.format(now)));
        Long generation = pod.getMetadata().getGeneration();
        if (generation != null) {
            status.put("observedGeneration", Math.toIntExact(generation));
        }
        if (rejection != null) {
            status.put("phase", "Failed").put("reason", rejection.reason());
            status.put("message", "Pod was rejected: " + rejection.message());
            copy(current, status, "conditions");
            return status;
        }
        boolean running = DesiredPodState.of(pod, observed, workerState, 0, now) instanceof DesiredPodState.Run;
        ContainerStatuses containers = new ContainerStatuses(pod, current, observed, workerState, running, host, now);
        ArrayNode init = containers.init();
        ArrayNode ordinary = containers.ordinary();
        String coming = phase(pod, current, workerState, init, ordinary, running);
        String phase = shown(coming, PodPhase.of(current), observed, workerState);
        status.put("phase", phase);
        reason(current, workerState, status);
        PodConditions conditions = new PodConditions(pod, current.path("conditions"), now);
        conditions.resize(
                workerState.unmet(), Resizing.isUnderWay(pod, observed, workerState), workerState.resizeFailure());
        if (workerState.ended() != null && workerState.ended().disrupted()) {
            conditions.disrupted(workerState.ended().message());
        }
        if (RestartRules.canRestartAll(pod)) {
            conditions.allRestarting(containers.areAllRestarting(), coming);
        }
        if (workerState.shutdown() != null) {
            conditions.nodeShutsDown();
        }
        status.set("conditions", conditions.update(sandboxProblem(observed, phase), coming, init, ordinary));
        addresses(pod, current, observed, host, status);
        resources(pod, workerState, status);
        setUnlessEmpty(status, "initContainerStatuses", init);
        setUnlessEmpty(status, "containerStatuses", ordinary);
        setUnlessEmpty(status, "ephemeralContainerStatuses", containers.ephemeral());
        return status;
    }

    /** The merge patch of the status that turns {@code current} into {@code desired}; empty if they are equal. */
    public static ObjectNode patch(JsonNode current, ObjectNode desired) {
        ObjectNode patch = Json.object();
        for (String field : OWNED) {
            JsonNode want = desired.get(field);
            JsonNode have = current.get(field);
            if (want == null && have != null && !have.isNull()) {
                patch.putNull(field);
            } else if (want != null && !want.equals(have)) {
                patch.set(field, want);
            }
        }
        return patch;
    }

    private static String phase(
            Pod pod,
            JsonNode current,
            PodWorkerState workerState,
            ArrayNode init,
            ArrayNode ordinary,
            boolean running) {
        String before = PodPhase.of(current);
        if (PodLifecycle.isFinished(before)) {
            return before;
        }
        if (workerState.ended() != null) {
            return workerState.ended().phase();
        }
        // A pod that is being deleted keeps its phase while containers run; after that their exit codes decide.
        boolean over = !running && allOver(ordinary);
        return PodPhase.of(pod, init, ordinary, !over);
    }

    /**
     * Reports a phase that ends the pod only after its last container: others then reuse the pod's ports and resources.
     * The conditions already show before that the pod must not get traffic.
     */
    private static String shown(String coming, String before, ObservedPodState observed, PodWorkerState workerState) {
        boolean runs = observed.anyRunning() || workerState.isMaking();
        if (!runs || !PodLifecycle.isFinished(coming) || PodLifecycle.isFinished(before)) {
            return coming;
        }
        return before.isEmpty() ? "Pending" : before;
    }

    private static boolean allOver(ArrayNode containers) {
        for (JsonNode status : containers) {
            if (!status.path("state").has("terminated")) {
                return false;
            }
        }
        return true;
    }

    private static void reason(JsonNode current, PodWorkerState workerState, ObjectNode status) {
        if (workerState.ended() != null && PodLifecycle.isFinished(PodPhase.of(status))) {
            status.put("reason", workerState.ended().reason())
                    .put("message", workerState.ended().message());
        } else if (PodLifecycle.isFinished(PodPhase.of(current))) {
            copy(current, status, "reason");
            copy(current, status, "message");
        }
    }

    private static void addresses(Pod pod, JsonNode current, ObservedPodState observed, Host host, ObjectNode status) {
        put(status, "hostIP", "hostIPs", host.addresses());
        List<String> addresses = Pods.isTrue(pod.getSpec().getHostNetwork())
                ? host.addresses()
                : observed.readySandbox()
                        .map(ObservedPodState.Sandbox::addresses)
                        .orElse(List.of());
        if (addresses.isEmpty()) {
            copy(current, status, "podIP");
            copy(current, status, "podIPs");
        } else {
            put(status, "podIP", "podIPs", addresses);
        }
    }

    /** The resources of the pod as a whole; most pods have only those of their containers. */
    private static void resources(Pod pod, PodWorkerState workerState, ObjectNode status) {
        ResourceRequirements has = Resizing.ofPod(pod, workerState);
        if (has != null) {
            status.set("resources", Json.toTree(has));
        }
        ResourceRequirements allocated = pod.getSpec().getResources();
        if (allocated != null && allocated.getRequests() != null) {
            status.set("allocatedResources", Json.toTree(allocated.getRequests()));
        }
    }

    private static void put(ObjectNode status, String one, String many, List<String> addresses) {
        if (addresses.isEmpty()) {
            return;
        }
        status.put(one, addresses.getFirst());
        ArrayNode list = status.putArray(many);
        addresses.forEach(address -> list.addObject().put("ip", address));
    }

    private static void copy(JsonNode from, ObjectNode to, String field) {
        JsonNode value = from.get(field);
        if (value != null && !value.isNull()) {
            to.set(field, value);
        }
    }

    private static void setUnlessEmpty(ObjectNode status, String field, ArrayNode list) {
        if (!list.isEmpty()) {
            status.set(field, list);
        }
    }

    /** Empty if the sandbox is ready. A finished pod keeps its text, so that removing its sandbox costs no write. */
    private static String sandboxProblem(ObservedPodState observed, String phase) {
        if (!PodLifecycle.isFinished(phase)) {
            if (observed.readySandbox().isPresent()) {
                return "";
            }
            if (observed.sandboxes().isEmpty()) {
                return "no pod sandbox exists";
            }
        }
        return "pod sandbox is not ready";
    }
}
