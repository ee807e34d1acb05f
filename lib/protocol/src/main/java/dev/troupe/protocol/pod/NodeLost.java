package dev.troupe.protocol.pod;

/**
 * The condition of a pod that gets a replacement while its node is lost. The control plane sets it, and ReplicaSets do
 * not count the pod then. When the node returns, its agent sets it to False together with the pod's true status.
 */
public final class NodeLost {
    public static final String CONDITION = "troupe.dev/NodeLost";

    private NodeLost() {}
}
