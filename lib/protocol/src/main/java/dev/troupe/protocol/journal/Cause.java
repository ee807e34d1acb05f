package dev.troupe.protocol.journal;

/**
 * Why a controller wrote a row (ADR 65).
 *
 * @param reason the stored name of a {@link Reason}; a later version may write one that is not known here
 * @param revision the row on which the controller acted; 0 if there is none
 * @param note a detail that no row contains; empty for none
 */
public record Cause(String reason, long revision, String note) {
    /** The controller knows no cause, because it did not run when the cause arose. */
    public static final Cause UNKNOWN = Reason.UNKNOWN.at(0);

    private static final int MAX_NOTE_CHARS = 400;

    public Cause {
        note = note.length() > MAX_NOTE_CHARS ? note.substring(0, MAX_NOTE_CHARS) : note;
    }

    /** Returns the same cause with a detail, of which the first 400 characters are kept. */
    public Cause noting(String detail) {
        return new Cause(reason, revision, detail);
    }
}
