package dev.troupe.protocol.node;

/** What not every version of Troupe can do, with the first {@link ClusterVersion} that can. */
public enum ClusterFeature {
    /** All that 0.2.0 can do, which is the oldest version that may run beside this one. */
    BASE(4),

    /** Copying and replacing the volumes of a pod together, and the pool as the default. */
    VOLUME_GROUPS(5),
    /** The Node reports the health of its pools, and where its volumes lie. */
    POOL_REPORTS(6),
    /** Load balancers at the node's own addresses. */
    NODE_ADDRESSES(5),
    /** Days in the time of an exclusive pod. An older node never stops such a pod. */
    STOP_AFTER_DAYS(5),
    /** The kinds and fields that Kubernetes 1.37 has enabled. */
    KUBERNETES_1_37(6);

    private final int since;

    ClusterFeature(int since) {
        this.since = since;
    }

    int since() {
        return since;
    }
}
