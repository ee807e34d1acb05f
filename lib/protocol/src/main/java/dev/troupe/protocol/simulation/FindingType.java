package dev.troupe.protocol.simulation;

import java.util.Locale;

/** What a plan can find. A problem fails a pipeline; a warning does so only on request. */
public enum FindingType {
    /** The API refuses an object of the input. */
    REFUSED(true),
    /** Admission or a quota refuses what a controller creates. */
    PODS_REFUSED(true),
    NO_NODE(true),
    /** A pod needs a ConfigMap, a Secret or a key that does not exist. */
    CANNOT_START(true),
    STUCK_ROLLOUT(true),
    /** A workload that has not changed loses pods. */
    UNAVAILABLE(true),
    FAILED_JOB(true),
    NO_ENDPOINTS(true),
    /** An Ingress is closed, or one of its paths. */
    NOT_SERVED(true),
    DRAIN_BLOCKED(true),
    /** A pod without a controller stops. */
    NOT_REPLACED(true),
    NO_CONTROL_PLANE(true),
    /** A PersistentVolume lies on the disk of a lost node. */
    VOLUME_LOST(true),
    /** An object of another cluster needs a class, a node label or an address pool. */
    NEEDS_CHANGE(true),
    /** A part of a move could not be read or simulated. */
    INCOMPLETE(true),
    LEFT_OUT(false),
    PREEMPTED(false),
    /** A Service has no endpoints for a while. */
    INTERRUPTED(false),
    /** A drain deletes the content of an emptyDir. */
    DATA_LOST(false),
    /** A pod of a lost node gets no early replacement, and is replaced only after its eviction. */
    REPLACED_LATE(false),
    /** A drain copies a local volume to another node. */
    VOLUME_MOVES(false),
    /** The API or a controller warns. */
    WARNING(false),
    /** The result depends on a program that the copy does not run. */
    NOT_SIMULATED(false);

    private final boolean problem;

    FindingType(boolean problem) {
        this.problem = problem;
    }

    public boolean isProblem() {
        return problem;
    }

    /** Returns its name in reports and options, such as {@code no-node}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
