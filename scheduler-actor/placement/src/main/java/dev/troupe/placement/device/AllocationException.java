package dev.troupe.placement.device;

/** Ends a search for devices, with the cause in Kubernetes' wording. */
final class AllocationException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean fatal;

    private AllocationException(String message, boolean fatal) {
        super(message, null, false, false);
        this.fatal = fatal;
    }

    /** Another node may do. */
    static AllocationException onThisNode(String message) {
        return new AllocationException(message, false);
    }

    /** The claim or its class is wrong, so the pod must not run anywhere. */
    static AllocationException fatal(String message) {
        return new AllocationException(message, true);
    }

    boolean isFatal() {
        return fatal;
    }
}
