package dev.troupe.node.plan.config;

import io.fabric8.kubernetes.api.model.Container;

/** A short hash of the container fields that can change in place: a running container with another hash restarts. */
public final class ContainerHash {
    private ContainerHash() {}

    /** Only name and image count: no other field of a container can change in place. */
    public static String of(Container container) {
        return Integer.toHexString((container.getName() + '\0' + container.getImage()).hashCode());
    }
}
