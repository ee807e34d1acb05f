package dev.troupe.api.view;

/** The names in {@code status.declaredFeatures} of a Node, and the pods that need them. */
public final class DeclaredFeatures {
    /**
     * The one name that Kubernetes has for restart rules. A node of Troupe without it is of a release that also ignores
     * the restart policies of containers and their variables from files.
     */
    public static final String RESTART_ALL_CONTAINERS = "RestartAllContainersOnContainerExits";

    private DeclaredFeatures() {}

    /** Whether a pod would run wrongly on a node without {@link #RESTART_ALL_CONTAINERS}. */
    public static boolean areNeededBy(PodSpecView spec) {
        return spec.containers().stream().anyMatch(c -> c.hasRestartPolicy() || c.hasVariablesFromFiles())
                || spec.initContainers().stream()
                        .anyMatch(c -> (c.isSidecar() ? c.canRestartAll() : c.hasRestartPolicy())
                                || c.hasVariablesFromFiles());
    }
}
