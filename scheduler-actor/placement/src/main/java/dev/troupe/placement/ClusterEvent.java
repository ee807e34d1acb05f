package dev.troupe.placement;

/** Events that may allow a pending pod to be scheduled. */
public enum ClusterEvent {
    NODE_ADDED,
    /** The node's allocatable resources changed. */
    NODE_ALLOCATABLE,
    /** The node's labels or declared features changed. */
    NODE_LABELS,
    /** The node's taints changed, or it was cordoned or uncordoned. */
    NODE_TAINTS,
    /** A pod left its node and released its resources. */
    POD_GONE,
    /** A running pod was resized, and uses less than before. */
    POD_SCALED_DOWN,
    /** A pod was assigned to a node, where others may have an affinity to it. */
    POD_PLACED,
    /** A PersistentVolume, a claim or a StorageClass changed. */
    VOLUME,
    /** A ResourceSlice, a DeviceClass or a DeviceTaintRule changed, or a claim gave devices back. */
    DEVICES,
    /** A DeviceClass changed, which may serve an extended resource. */
    DEVICE_CLASS,
    /** The pending pod itself changed. */
    POD_CHANGED,
    /** Enough time has passed. */
    TIME_PASSED
}
