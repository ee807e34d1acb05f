package dev.troupe.undoplanner.plan;

/**
 * Who is behind a change, and what that means for the undo.
 *
 * @param user for what a deletion took with it, the person who asked for this deletion
 */
record ChangeAuthor(Role role, String user, long revision) {
    enum Role {
        /** The change is to be undone. */
        SELECTED,
        /** Another change by a person: it stays, and is a conflict if it is in the way. */
        OTHER,
        /** A controller's change stays too, but nobody needs to decide anything. */
        CONTROLLER
    }

    boolean isSelected() {
        return role == Role.SELECTED;
    }

    @Override
    public String toString() {
        return user + " (revision " + revision + ')';
    }
}
