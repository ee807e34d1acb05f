package dev.troupe.cli.hardening;

/**
 * The result of a row of the benchmark for a node.
 *
 * @param reason what was found, or why the row does not apply
 */
public record Finding(State state, String reason) {

    /** Whether a node fulfils a row. */
    public enum State {
        HOLDS("passed"),
        FALLS_SHORT("failed"),
        DOES_NOT_APPLY("not applicable");

        private final String text;

        State(String text) {
            this.text = text;
        }

        @Override
        public String toString() {
            return text;
        }
    }

    static Finding holds(String reason) {
        return new Finding(State.HOLDS, reason);
    }

    static Finding fallsShort(String reason) {
        return new Finding(State.FALLS_SHORT, reason);
    }

    static Finding doesNotApply(String reason) {
        return new Finding(State.DOES_NOT_APPLY, reason);
    }

    /** Passed if {@code good}. */
    static Finding of(boolean good, String reason) {
        return good ? holds(reason) : fallsShort(reason);
    }
}
