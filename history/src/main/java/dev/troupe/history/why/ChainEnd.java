package dev.troupe.history.why;

/** A chain of causes cannot be followed further. */
final class ChainEnd extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Why not. The names are in the response. */
    enum Kind {
        COMPACTED("The cause lies before the history, which has been compacted."),
        FORBIDDEN("The cause is in an object that you may not read."),
        UNRECORDED("No cause is recorded: an earlier version of Troupe wrote this, or a controller that records none."),
        UNKNOWN("The controller did not see the cause, for example because it had just been restarted."),
        NEWER("A later version of Troupe has recorded a cause that this node does not know."),
        DISTANT("The cause is too many changes back; troupe blame and troupe history show them.");

        final String text;

        Kind(String text) {
            this.text = text;
        }
    }

    final Kind kind;

    ChainEnd(Kind kind) {
        super(kind.text, null, false, false);
        this.kind = kind;
    }
}
