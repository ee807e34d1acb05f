package dev.troupe.workload.guard.plan;

/** The reasons of the condition {@code Guarded}. The names are stored. */
public enum GuardPhase {
    ARMED("Armed", "True"),
    WATCHING("Watching", "True"),
    PASSED("Passed", "True"),
    INCONCLUSIVE("Inconclusive", "Unknown"),
    INVALID("InvalidAnnotation", "Unknown"),
    UNDOING("Undoing", "False"),
    UNDONE("Undone", "False"),
    UNDO_FAILED("UndoFailed", "False"),
    REAPPLIED("Reapplied", "False");

    private final String reason;
    private final String status;

    GuardPhase(String reason, String status) {
        this.reason = reason;
        this.status = status;
    }

    public String reason() {
        return reason;
    }

    public String status() {
        return status;
    }
}
