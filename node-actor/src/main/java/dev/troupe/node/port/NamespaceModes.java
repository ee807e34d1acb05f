package dev.troupe.node.port;

/**
 * Which namespaces a container uses.
 *
 * @param network POD, or NODE for {@code hostNetwork}
 * @param pid CONTAINER, POD for {@code shareProcessNamespace}, NODE for {@code hostPID}, TARGET for an ephemeral
 *     container that joins another's
 * @param ipc POD, or NODE for {@code hostIPC}
 * @param targetContainerId with TARGET the container to join; otherwise empty
 * @param userNamespace the ids of the pod's user namespace, the same for the sandbox and its containers; {@link IdMappings#NONE}
 *     for the node's namespace
 */
public record NamespaceModes(Mode network, Mode pid, Mode ipc, String targetContainerId, IdMappings userNamespace) {

    /** In the node's user namespace. */
    public NamespaceModes(Mode network, Mode pid, Mode ipc, String targetContainerId) {
        this(network, pid, ipc, targetContainerId, IdMappings.NONE);
    }

    /** The same modes in a user namespace of the pod. A runtime without {@link RuntimeStatus.Handler#userNamespaces} may ignore it. */
    public NamespaceModes withUserNamespace(IdMappings mappings) {
        return new NamespaceModes(network, pid, ipc, targetContainerId, mappings);
    }

    /** Whose namespace. */
    public enum Mode {
        POD,
        CONTAINER,
        NODE,
        TARGET
    }

    /** A network and an IPC namespace for the pod, a PID namespace for each container. */
    public static NamespaceModes standard() {
        return new NamespaceModes(Mode.POD, Mode.CONTAINER, Mode.POD, "");
    }
}
