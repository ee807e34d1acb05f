package dev.troupe.node.plan.eviction;

import dev.troupe.api.quantity.Quantity;
import dev.troupe.node.plan.Pods;
import dev.troupe.node.plan.config.Quantities;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Limits a pod's use of the node's disk, by {@code emptyDir.sizeLimit} and limits of ephemeral-storage. */
public final class LocalStorage {
    private LocalStorage() {}

    /**
     * A pod's disk usage in bytes.
     *
     * @param volumes by name, those on the node's disk that are removed with the pod
     * @param containers by name: the container's changes to its image, and its logs
     */
    public record Usage(Map<String, Long> volumes, Map<String, Long> containers) {
        /** The usage without some bytes that are not the pod's own, and may be in any of its parts. */
        public Usage less(long bytes) {
            return new Usage(less(volumes, bytes), less(containers, bytes));
        }

        private static Map<String, Long> less(Map<String, Long> parts, long bytes) {
            Map<String, Long> rest = new HashMap<>();
            parts.forEach((name, used) -> rest.put(name, Math.max(0, used - bytes)));
            return rest;
        }

        long total() {
            return sum(volumes) + sum(containers);
        }

        private static long sum(Map<String, Long> parts) {
            return parts.values().stream().mapToLong(Long::longValue).sum();
        }
    }

    /** The volumes that count. */
    public static List<Volume> volumes(Pod pod) {
        return pod.getSpec().getVolumes().stream()
                .filter(volume -> volume.getEmptyDir() != null
                        && Objects.toString(volume.getEmptyDir().getMedium(), "")
                                .isEmpty())
                .toList();
    }

    /** Whether the pod has limits to check. System-critical pods are exempt. */
    public static boolean isLimited(Pod pod) {
        return !Pods.isCritical(pod)
                && (podLimit(pod) > 0 || volumes(pod).stream().anyMatch(volume -> sizeLimit(volume) > 0));
    }

    /** Why the pod must be evicted, in a kubelet's words; empty if it is within its limits. */
    public static Optional<String> excess(Pod pod, Usage usage) {
        for (Volume volume : volumes(pod)) {
            long limit = sizeLimit(volume);
            if (limit > 0 && usage.volumes().getOrDefault(volume.getName(), 0L) > limit) {
                return Optional.of("Usage of EmptyDir volume \"" + volume.getName() + "\" exceeds the limit \""
                        + text(volume.getEmptyDir().getSizeLimit()) + "\". ");
            }
        }
        long podLimit = podLimit(pod);
        if (podLimit > 0 && usage.total() > podLimit) {
            return Optional.of("Pod ephemeral local storage usage exceeds the total limit of containers "
                    + Quantity.ofBytes(podLimit) + ". ");
        }
        for (Container container : Pods.lasting(pod)) {
            var limit = Quantities.limit(container, Quantities.EPHEMERAL_STORAGE);
            if (limit != null
                    && Quantities.whole(limit) > 0
                    && usage.containers().getOrDefault(container.getName(), 0L) > Quantities.whole(limit)) {
                return Optional.of("Container " + container.getName() + " exceeded its local ephemeral storage limit \""
                        + text(limit) + "\". ");
            }
        }
        return Optional.empty();
    }

    private static long sizeLimit(Volume volume) {
        var limit = volume.getEmptyDir().getSizeLimit();
        return limit == null ? 0 : Quantity.parse(limit.toString()).value();
    }

    private static long podLimit(Pod pod) {
        return Quantities.sumOfLimits(pod, Quantities.EPHEMERAL_STORAGE);
    }

    private static String text(io.fabric8.kubernetes.api.model.Quantity quantity) {
        return Quantity.canonical(quantity.toString());
    }
}
