package dev.troupe.node.userns;

import dev.troupe.node.port.ContainerConfig;
import dev.troupe.node.port.IdMappings;
import dev.troupe.node.port.RuntimeStatus;
import dev.troupe.node.port.SandboxConfig;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.util.List;

/** Puts the sandbox and the containers of a pod with {@code hostUsers: false} into its user namespace. Pure. */
public final class NamespacedPods {
    static final String REFUSAL = "can't set `spec.hostUsers: false`, ";

    /** How runc, crun and containerd name the call that a kernel or file system refuses. */
    private static final List<String> MAPPING_FAILURES = List.of("MOUNT_ATTR_IDMAP", "mount_setattr", "idmap");

    private NamespacedPods() {}

    public static boolean isOne(Pod pod) {
        return Boolean.FALSE.equals(pod.getSpec().getHostUsers());
    }

    /**
     * Older runtimes ignore the mappings, and the pod would have rights that its author has excluded.
     *
     * @param handler empty for the default one
     * @throws IllegalStateException unless the runtime reports that the handler has user namespaces
     */
    public static void checkRuntime(RuntimeStatus.Features runtime, String handler) {
        if (runtime.handler(handler)
                .filter(RuntimeStatus.Handler::userNamespaces)
                .isEmpty()) {
            throw new IllegalStateException(
                    REFUSAL
                            + (handler.isEmpty() ? "runtime" : "RuntimeClass handler \"" + handler + "\"")
                            + " does not support user namespaces: they need containerd 2.0 or CRI-O, with runc 1.2 or crun 1.9");
        }
    }

    public static SandboxConfig sandbox(Pod pod, SandboxConfig config, IdMappings ids) {
        return isOne(pod)
                ? config.withSecurity(config.security()
                        .withNamespaces(config.security().namespaces().withUserNamespace(required(ids))))
                : config;
    }

    /** Mounts are mapped, so that files keep their owners on the host whichever ids the pod has. */
    public static ContainerConfig container(Pod pod, Container container, ContainerConfig config, IdMappings ids) {
        if (!isOne(pod)) {
            return config;
        }
        List<String> images = imageMounts(pod, container);
        return config.withSecurity(config.security()
                        .withNamespaces(config.security().namespaces().withUserNamespace(required(ids))))
                .mounting(config.mounts().stream()
                        .map(mount -> images.contains(mount.containerPath()) ? mount : mount.withIdMappings(ids))
                        .toList());
    }

    /** An image volume is an overlay mount, which the kernel cannot map. */
    private static List<String> imageMounts(Pod pod, Container container) {
        List<String> volumes = pod.getSpec().getVolumes().stream()
                .filter(volume -> volume.getImage() != null)
                .map(Volume::getName)
                .toList();
        return container.getVolumeMounts().stream()
                .filter(mount -> volumes.contains(mount.getName()))
                .map(VolumeMount::getMountPath)
                .map(path -> path.startsWith("/") ? path : "/" + path)
                .toList();
    }

    private static IdMappings required(IdMappings ids) {
        if (ids.isEmpty()) {
            throw new IllegalStateException(REFUSAL + "this node has assigned no ids to the pod");
        }
        return ids;
    }

    /** The runtime's message, with what is missing if it could not map a mount. */
    public static String explained(Pod pod, String failure) {
        return isOne(pod) && MAPPING_FAILURES.stream().anyMatch(failure::contains)
                ? failure + " (with `hostUsers: false` the file system of every volume must support id-mapped mounts: "
                        + "tmpfs does since Linux 6.3, NFS does not)"
                : failure;
    }
}
