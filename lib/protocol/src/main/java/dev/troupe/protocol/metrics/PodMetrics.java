package dev.troupe.protocol.metrics;

import dev.troupe.api.ResourceKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/**
 * The usage of a pod's running containers. A pod is reported when all of them have been measured.
 *
 * @param uid distinguishes the pod from later ones of the same name
 * @param containers the usage of each container; there is at least one
 */
public record PodMetrics(ResourceKey pod, String uid, List<ContainerUsage> containers) {

    public PodMetrics {
        if (containers.isEmpty()) {
            throw new IllegalArgumentException(pod + " has no measured containers");
        }
        containers = List.copyOf(containers);
    }

    /** The time of the oldest measurement. */
    public Instant at() {
        return containers.stream()
                .map(container -> container.usage().at())
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    /** The longest window of a container. */
    public Duration window() {
        return containers.stream()
                .map(container -> container.usage().window())
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }
}
