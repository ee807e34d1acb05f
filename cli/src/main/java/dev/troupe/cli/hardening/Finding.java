package dev.troupe.cli.hardening;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The result of a row of the benchmark for a node.
 *
 * @param reason what was found, or why the row does not apply
 */
public record Finding(State state, String reason) {

    /** Whether a node fulfils a row. Scripts read the names in the JSON output, so they stay. */
    public enum State {
        @JsonProperty("HOLDS")
        PASSED("passed"),
        @JsonProperty("FALLS_SHORT")
        FAILED("failed"),
        @JsonProperty("DOES_NOT_APPLY")
        NOT_APPLICABLE("not applicable");

        private final String text;

        State(String text) {
            this.text = text;
        }

        @Override
        public String toString() {
            return text;
        }
    }

    static Finding passed(String reason) {
        return new Finding(State.PASSED, reason);
    }

    static Finding failed(String reason) {
        return new Finding(State.FAILED, reason);
    }

    static Finding doesNotApply(String reason) {
        return new Finding(State.NOT_APPLICABLE, reason);
    }

    /** Passed if {@code good}. */
    static Finding of(boolean good, String reason) {
        return good ? passed(reason) : failed(reason);
    }
}
