package dev.troupe.node.port;

import java.util.List;

/** A part of the machine that a container holds. */
public sealed interface Assignment {
    /** The container's name. */
    String container();

    /** The health of a device, with Kubernetes' word for it. */
    enum Health {
        HEALTHY("Healthy"),
        UNHEALTHY("Unhealthy"),
        UNKNOWN("Unknown");

        private final String text;

        Health(String text) {
            this.text = text;
        }

        public String text() {
            return text;
        }
    }

    /** A device of a device plugin. */
    record PluginDevice(String container, String resource, String id, List<Long> numaNodes, Health health)
            implements Assignment {}

    /**
     * A device of a ResourceClaim in the pod's namespace.
     *
     * @param claim the name of that object
     * @param shareId empty if the device is not shared by capacity
     * @param status its entry in {@code allocatedResourcesStatus}
     */
    record ClaimDevice(
            String container,
            String claim,
            String driver,
            String pool,
            String device,
            String shareId,
            List<String> cdiDevices,
            Status status)
            implements Assignment {}

    /** CPUs that no other container uses. */
    record Cpus(String container, List<Integer> ids) implements Assignment {}

    /**
     * An entry in a container's {@code allocatedResourcesStatus}.
     *
     * @param name of the resource, or {@code claim:NAME[/REQUEST]} with the name in the pod; empty for no entry
     * @param message empty for none
     */
    record Status(String name, String resourceId, Health health, String message) {}
}
