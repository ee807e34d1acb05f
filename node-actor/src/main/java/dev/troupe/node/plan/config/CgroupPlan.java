package dev.troupe.node.plan.config;

import dev.troupe.api.Json;
import dev.troupe.engine.pod.QualityOfService;
import dev.troupe.node.plan.NodeContext;
import dev.troupe.node.plan.eviction.OomVictims;
import dev.troupe.node.port.LinuxResources;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;

/** Turns requests and limits into settings of control groups. */
public final class CgroupPlan {
    private static final long MIN_SHARES = 2;
    private static final long MAX_SHARES = 262_144;
    private static final long SHARES_PER_CPU = 1024;
    private static final long PERIOD_MICROS = 100_000;
    private static final long MIN_QUOTA_MICROS = 1000;
    private static final int GUARANTEED_OOM_SCORE = -997;
    private static final int BEST_EFFORT_OOM_SCORE = 1000;

    private CgroupPlan() {}

    /** The pod's quality of service, from its status or, if that lacks it, from its resources. */
    public static String qosClass(Pod pod) {
        String known = pod.getStatus() == null ? null : pod.getStatus().getQosClass();
        if (known != null && !known.isEmpty()) {
            return known;
        }
        return QualityOfService.of(Json.toTree(pod.getSpec())).title();
    }

    /**
     * The pod's control group.
     *
     * @param root the agent's own control group, as {@code /troupe/node-1}
     */
    public static String podCgroup(Pod pod, String root) {
        return podCgroup(qosClass(pod), pod.getMetadata().getUid(), root);
    }

    /** As {@link #podCgroup(Pod, String)}, of a pod with this quality of service. */
    public static String podCgroup(String qosClass, String uid, String root) {
        String parent =
                qosClass.equals("Guaranteed") ? root : CgroupNames.child(root, qosClass.toLowerCase(Locale.ROOT));
        return CgroupNames.child(parent, "pod" + uid);
    }

    /** The limits of the pod as a whole. */
    public static LinuxResources pod(Pod pod) {
        long memory = limitWithOverhead(pod, Quantities.MEMORY);
        long quota = quota(limitWithOverhead(pod, Quantities.CPU));
        return LinuxResources.of(
                shares(Quantities.podRequest(pod, Quantities.CPU)), quota, quota == 0 ? 0 : PERIOD_MICROS, memory, 0);
    }

    /** The limits of a container on this node, with that of its swap. */
    public static LinuxResources container(Pod pod, Container container, NodeContext node, OomVictims victims) {
        return node.swap()
                .limit(container(pod, container, node.memoryBytes(), victims), pod, container, node.memoryBytes());
    }

    /**
     * @param nodeMemoryBytes the node's capacity, which affects the OOM score
     * @param victims what the kernel kills when the container has used up its memory
     */
    public static LinuxResources container(Pod pod, Container container, long nodeMemoryBytes, OomVictims victims) {
        Quantity cpuLimit = Quantities.limit(pod, container, Quantities.CPU);
        Quantity cpuRequest = Quantities.request(container, Quantities.CPU);
        long memory = Quantities.whole(Quantities.limit(pod, container, Quantities.MEMORY));
        return new LinuxResources(
                shares(Quantities.milli(cpuRequest == null ? cpuLimit : cpuRequest)),
                quota(Quantities.milli(cpuLimit)),
                PERIOD_MICROS,
                memory,
                oomScore(pod, container, nodeMemoryBytes),
                "",
                "",
                Map.of(),
                victims.unified());
    }

    /** What the Burstable pods among these request together, in thousandths of a core. */
    public static long burstableMilliCpu(Collection<Pod> pods) {
        return pods.stream()
                .filter(pod -> qosClass(pod).equals("Burstable"))
                .mapToLong(pod -> Quantities.podRequest(pod, Quantities.CPU))
                .sum();
    }

    /** The weight of a request in cgroup v1. */
    public static long shares(long milliCpu) {
        return Math.clamp(milliCpu * SHARES_PER_CPU / 1000, MIN_SHARES, MAX_SHARES);
    }

    /** The overhead of a RuntimeClass raises a limit, but sets none. */
    private static long limitWithOverhead(Pod pod, String resource) {
        long limit = Quantities.podLimit(pod, resource);
        Map<String, Quantity> overhead = pod.getSpec().getOverhead();
        return limit == 0 || overhead == null ? limit : limit + Quantities.units(resource, overhead.get(resource));
    }

    private static long quota(long milliCpu) {
        return milliCpu == 0 ? 0 : Math.max(milliCpu * PERIOD_MICROS / 1000, MIN_QUOTA_MICROS);
    }

    private static int oomScore(Pod pod, Container container, long nodeMemoryBytes) {
        if ("system-node-critical".equals(pod.getSpec().getPriorityClassName())) {
            return GUARANTEED_OOM_SCORE;
        }
        return switch (qosClass(pod)) {
            case "Guaranteed" -> GUARANTEED_OOM_SCORE;
            case "BestEffort" -> BEST_EFFORT_OOM_SCORE;
            default -> {
                long request = Quantities.whole(Quantities.request(container, Quantities.MEMORY))
                        + Quantities.unclaimedRequest(pod, Quantities.MEMORY);
                long score = nodeMemoryBytes == 0 ? 999 : 1000 - 1000 * request / nodeMemoryBytes;
                // Better than best effort, worse than guaranteed.
                yield (int) Math.clamp(score, 1000 + GUARANTEED_OOM_SCORE, BEST_EFFORT_OOM_SCORE - 1);
            }
        };
    }
}
