package dev.troupe.node.plan.config;

import dev.troupe.node.plan.Pods;
import dev.troupe.node.port.LinuxResources;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * How much swap the containers of this node may use.
 *
 * @param isLimitable whether control groups have {@code memory.swap.max}: cgroup v2 with the accounting of swap
 * @param capacityBytes of the machine's swap devices
 */
public record Swap(Behavior behavior, boolean isLimitable, long capacityBytes) {
    /** A machine on which nothing is set. */
    public static final Swap UNLIMITABLE = new Swap(Behavior.NO_SWAP, false, 0);

    /** A kubelet's {@code memorySwap.swapBehavior}. */
    public enum Behavior {
        NO_SWAP("NoSwap"),
        LIMITED_SWAP("LimitedSwap");

        private final String text;

        Behavior(String text) {
            this.text = text;
        }

        public static Behavior parse(String text) {
            return Stream.of(values())
                    .filter(behavior -> behavior.text.equals(text))
                    .findFirst()
                    .orElseThrow(
                            () -> new IllegalArgumentException("swap-behavior must be NoSwap or LimitedSwap: " + text));
        }

        public String text() {
            return text;
        }
    }

    /** Adds the limit of swap to the other limits of a container. */
    public LinuxResources limit(LinuxResources others, Pod pod, Container container, long nodeMemoryBytes) {
        if (!isLimitable) {
            return others;
        }
        Map<String, String> files = new HashMap<>(others.unified());
        files.put("memory.swap.max", Long.toString(limitBytes(pod, container, nodeMemoryBytes)));
        return others.withUnified(files);
    }

    /** A container's share of the swap is its request's share of the memory. */
    private long limitBytes(Pod pod, Container container, long nodeMemoryBytes) {
        long request = Quantities.whole(Quantities.request(container, Quantities.MEMORY));
        boolean swaps = behavior == Behavior.LIMITED_SWAP
                && !Pods.isCritical(pod)
                && CgroupPlan.qosClass(pod).equals("Burstable")
                && request != Quantities.whole(Quantities.limit(container, Quantities.MEMORY))
                && request <= nodeMemoryBytes;
        return swaps ? (long) ((double) request / nodeMemoryBytes * capacityBytes) : 0;
    }
}
