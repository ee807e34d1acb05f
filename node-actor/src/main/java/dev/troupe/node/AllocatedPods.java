package dev.troupe.node;

import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.node.plan.NodeContext;
import dev.troupe.node.plan.PodWorkerState;
import dev.troupe.node.plan.Pods;
import dev.troupe.node.plan.Resizing;
import dev.troupe.node.plan.config.CgroupPlan;
import dev.troupe.node.plan.node.PodAdmission;
import dev.troupe.node.pod.PodObject;
import dev.troupe.protocol.feed.ChangeFeed;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The pods that the node has accepted and that have not ended, by uid. Other pods cannot have their resources. Pod
 * workers call this class too.
 */
final class AllocatedPods {
    private final NodeAgentSettings settings;
    private final ChangeFeed feed;
    private final Supplier<List<String>> pressures;
    private final Map<String, Pod> admitted = new LinkedHashMap<>();

    /** Pods that wait for more resources, with those that they request. */
    private final Map<String, Pod> waiting = new HashMap<>();

    /** @param pressures the node's conditions that report scarce resources */
    AllocatedPods(NodeAgentSettings settings, ChangeFeed feed, Supplier<List<String>> pressures) {
        this.settings = settings;
        this.feed = feed;
        this.pressures = pressures;
    }

    synchronized boolean has(String uid) {
        return admitted.containsKey(uid);
    }

    /** Records a pod; one that has ended uses no resources. */
    synchronized void add(String uid, Pod pod) {
        if (!Pods.hasTerminalPhase(pod)) {
            admitted.put(uid, pod);
        }
    }

    synchronized void remove(String uid) {
        admitted.remove(uid);
        waiting.remove(uid);
    }

    /** What the Burstable pods request together, in thousandths of a core. */
    synchronized long burstableMilliCpu() {
        return CgroupPlan.burstableMilliCpu(admitted.values());
    }

    /** Why the node rejects a pod that it has not seen before; null if it accepts the pod. */
    synchronized PodWorkerState.@Nullable Rejection check(PodObject object, NodeContext node) {
        Pod pod = object.pod();
        boolean begun = !object.status().path("startTime").isMissingNode();
        if (begun || pod.getMetadata().getDeletionTimestamp() != null) {
            return null;
        }
        PodWorkerState.Rejection scarce = PodAdmission.underPressure(pod, pressures.get());
        if (scarce != null) {
            return scarce;
        }
        PodWorkerState.Rejection lacking = node.features().refusal(pod);
        if (lacking != null) {
            return lacking;
        }
        PodWorkerState.Rejection forbidden = node.confinement().sysctls().refusal(pod.getSpec());
        if (forbidden != null) {
            return forbidden;
        }
        return PodAdmission.check(pod, admitted.values(), node.name(), nodeLabels(), node.allocatable());
    }

    /**
     * Decides which of its requested resources a pod gets now, and reserves them. Pods that wait and come first in
     * {@link Resizing#ORDER} get theirs before; their workers see it when they ask again.
     */
    synchronized Resizing.Decision resize(Pod pod, NodeContext node) {
        String uid = pod.getMetadata().getUid();
        waiting.remove(uid);
        List<Pod> first = waiting.values().stream()
                .filter(other -> Resizing.ORDER.compare(other, pod) < 0)
                .sorted(Resizing.ORDER)
                .toList();
        for (Pod other : first) {
            if (decide(other, node).waiting() == null) {
                waiting.remove(other.getMetadata().getUid());
            }
        }
        Resizing.Decision decision = decide(pod, node);
        if (decision.waiting() != null && admitted.containsKey(uid)) {
            waiting.put(uid, pod);
        }
        return decision;
    }

    private Resizing.Decision decide(Pod pod, NodeContext node) {
        String uid = pod.getMetadata().getUid();
        List<Pod> others = admitted.values().stream()
                .filter(other -> !other.getMetadata().getUid().equals(uid))
                .toList();
        Resizing.Decision decision = Resizing.withFixedCpus(pod, settings.cpus())
                .orElseGet(() -> Resizing.decide(pod, others, node.allocatable()));
        admitted.replace(uid, decision.pod());
        return decision;
    }

    private Map<String, String> nodeLabels() {
        Map<String, String> labels = new HashMap<>(settings.labels());
        labels.put("kubernetes.io/hostname", settings.name());
        labels.put("kubernetes.io/os", "linux");
        feed.find(ResourceKey.clusterScoped(Resources.NODES, settings.name()))
                .ifPresent(node -> labels.putAll(node.header().labels()));
        return labels;
    }
}
