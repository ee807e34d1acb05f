package dev.troupe.node.plan.config;

/** Labels and annotations on sandboxes and containers: the same as a kubelet's, so that crictl can read them. */
public final class Labels {
    public static final String POD_NAME = "io.kubernetes.pod.name";
    public static final String POD_NAMESPACE = "io.kubernetes.pod.namespace";
    public static final String POD_UID = "io.kubernetes.pod.uid";
    public static final String CONTAINER_NAME = "io.kubernetes.container.name";

    /** The node whose agent created it: several nodes of a test cluster may share one runtime. */
    public static final String NODE = "dev.troupe.node";

    public static final String CONTAINER_HASH = "io.kubernetes.container.hash";
    public static final String RESTART_COUNT = "io.kubernetes.container.restartCount";
    public static final String TERMINATION_MESSAGE_PATH = "io.kubernetes.container.terminationMessagePath";
    public static final String TERMINATION_MESSAGE_POLICY = "io.kubernetes.container.terminationMessagePolicy";

    /** The host path of the termination message, so that a restarted agent finds it. */
    public static final String TERMINATION_MESSAGE_HOST_PATH = "dev.troupe.terminationMessageHostPath";

    public static final String GRACE_PERIOD_SECONDS = "io.kubernetes.pod.terminationGracePeriod";

    /** The annotation of a sandbox that may send only from its own addresses. */
    public static final String BOUND_ADDRESSES = "dev.troupe.boundAddresses";

    /** A container with only its name, ports and preStop hook, as JSON. This and the next two serve a shutdown without agent. */
    public static final String PRE_STOP = "dev.troupe.preStop";

    /** The label of the containers of critical pods. */
    public static final String CRITICAL = "dev.troupe.critical";

    /** A sidecar's position among the init containers. */
    public static final String SIDECAR = "dev.troupe.sidecar";

    /** The label of an init container that must end before the next container starts. */
    public static final String INIT = "dev.troupe.init";

    /** How often all containers of the pod had been restarted before this one started; missing for never. */
    public static final String ROUND = "dev.troupe.round";

    private Labels() {}
}
