package dev.troupe.node.plan.node;

import dev.troupe.api.Json;
import dev.troupe.api.WorkLimit;
import dev.troupe.api.select.Taint;
import dev.troupe.api.select.Toleration;
import dev.troupe.node.plan.PodWorkerState;
import dev.troupe.node.plan.Pods;
import dev.troupe.node.plan.config.CgroupPlan;
import dev.troupe.node.plan.config.HugePages;
import dev.troupe.node.plan.config.Quantities;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Whether this node accepts a pod that was bound to it. The scheduler has already checked; this catches its mistakes
 * and pods that name their node themselves.
 */
public final class PodAdmission {
    private PodAdmission() {}

    /**
     * @param others the pods that the node has accepted and that have not ended
     * @return the reason for the rejection; null if the pod is accepted
     */
    public static PodWorkerState.@Nullable Rejection check(
            Pod pod,
            Collection<Pod> others,
            String nodeName,
            Map<String, String> nodeLabels,
            Map<String, Quantity> allocatable) {
        PodWorkerState.Rejection rejection = resources(pod, others, allocatable);
        if (rejection != null) {
            return rejection;
        }
        if (!NodeSelection.matches(pod, nodeName, nodeLabels)) {
            return new PodWorkerState.Rejection("NodeAffinity", "Predicate NodeAffinity failed");
        }
        if (pod.getSpec().getOs() != null
                && !"linux".equals(pod.getSpec().getOs().getName())) {
            return new PodWorkerState.Rejection(
                    "PodOSNotSupported", "Failed to admit pod as the OS field doesn't match node OS");
        }

        List<HostPort> taken = new ArrayList<>();
        others.forEach(other -> taken.addAll(hostPorts(other)));
        boolean conflict =
                hostPorts(pod).stream().anyMatch(port -> taken.stream().anyMatch(port::conflicts));
        return conflict ? new PodWorkerState.Rejection("NodePorts", "Predicate NodePorts failed") : null;
    }

    /**
     * Checks whether a node under pressure accepts a pod. Critical pods are always accepted. Others are accepted only
     * if memory is the only pressure, and they are not BestEffort or tolerate it.
     *
     * @param pressures the node's conditions that report pressure
     * @return the reason for the rejection; null if the pod is accepted
     */
    public static PodWorkerState.@Nullable Rejection underPressure(Pod pod, List<String> pressures) {
        if (pressures.isEmpty() || Pods.isCritical(pod)) {
            return null;
        }
        boolean onlyMemory = pressures.equals(List.of(NodeStatusPlan.MEMORY_PRESSURE));
        if (onlyMemory && (!CgroupPlan.qosClass(pod).equals("BestEffort") || toleratesMemoryPressure(pod))) {
            return null;
        }
        return new PodWorkerState.Rejection(
                PodWorkerState.Ended.EVICTED, "The node had condition: [" + String.join(" ", pressures) + "]. ");
    }

    private static boolean toleratesMemoryPressure(Pod pod) {
        Taint taint = new Taint("node.kubernetes.io/memory-pressure", "", "NoSchedule", null);
        return Toleration.of(Json.toTree(pod.getSpec()).path("tolerations")).stream()
                .anyMatch(toleration -> toleration.tolerates(taint));
    }

    public static PodWorkerState.@Nullable Rejection resources(
            Pod pod, Collection<Pod> others, Map<String, Quantity> allocatable) {
        long pods = Quantities.whole(allocatable.get("pods"));
        if (others.size() + 1 > pods) {
            return insufficient("pods", 1, others.size(), pods);
        }
        List<String> resources =
                new ArrayList<>(List.of(Quantities.CPU, Quantities.MEMORY, Quantities.EPHEMERAL_STORAGE));
        resources.addAll(HugePages.of(pod));
        for (String resource : resources) {
            long request = Quantities.podRequest(pod, resource);
            long used = others.stream()
                    .mapToLong(other -> Quantities.podRequest(other, resource))
                    .sum();
            long capacity = Quantities.units(resource, allocatable.get(resource));
            if (request > 0 && request + used > capacity) {
                return insufficient(resource, request, used, capacity);
            }
        }
        return null;
    }

    private static PodWorkerState.Rejection insufficient(String resource, long request, long used, long capacity) {
        return new PodWorkerState.Rejection(
                "OutOf" + resource,
                "Node didn't have enough resource: " + resource + ", requested: " + request + ", used: " + used
                        + ", capacity: " + capacity);
    }

    private record HostPort(String ip, int port, String protocol) {
        boolean conflicts(HostPort other) {
            WorkLimit.spend(1);
            return port == other.port
                    && protocol.equals(other.protocol)
                    && (ip.equals(other.ip) || ip.equals("0.0.0.0") || other.ip.equals("0.0.0.0"));
        }
    }

    private static List<HostPort> hostPorts(Pod pod) {
        List<HostPort> ports = new ArrayList<>();
        for (Container container : pod.getSpec().getContainers()) {
            for (ContainerPort port : container.getPorts()) {
                if (port.getHostPort() != null && port.getHostPort() > 0) {
                    String ip = port.getHostIP() == null || port.getHostIP().isEmpty() ? "0.0.0.0" : port.getHostIP();
                    ports.add(new HostPort(
                            ip, port.getHostPort(), port.getProtocol() == null ? "TCP" : port.getProtocol()));
                }
            }
        }
        return ports;
    }
}
