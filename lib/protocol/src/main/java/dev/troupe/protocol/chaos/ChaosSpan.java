package dev.troupe.protocol.chaos;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A fault or a failed check of a chaos run. {@link ChaosEvents} stores it.
 *
 * @param run the run's namespace, which begins with {@link #RUN_PREFIX}
 * @param number the number of the span, which is unique in the run
 * @param action the scenario's word for the fault, such as {@code kill-node}, or {@code check}
 * @param text what chaos did, as in "cut the power of node-2", or a whole sentence about a check
 * @param subjects what it has hit; empty if that is no object, such as the database
 * @param start when it really began, which can be long before the API takes the write
 * @param end when it ended, or empty while it lasts
 */
public record ChaosSpan(
        String run,
        int number,
        Kind kind,
        String action,
        String text,
        List<Subject> subjects,
        Instant start,
        Optional<Instant> end) {
    /** The namespaces of runs begin with it. */
    public static final String RUN_PREFIX = "troupe-chaos-";

    /** Whether chaos has broken something, or has seen something broken. */
    public enum Kind {
        FAULT,
        CHECK
    }

    /**
     * An object that a span is about.
     *
     * @param kind Node, Pod, Deployment, StatefulSet, DaemonSet or Namespace
     * @param namespace the object's namespace, or empty for a Node or a Namespace
     * @param uid the object's uid, or empty if it is not known
     */
    public record Subject(String kind, String namespace, String name, String uid) {}

    public ChaosSpan {
        if (!run.startsWith(RUN_PREFIX)) {
            throw new IllegalArgumentException("not the namespace of a chaos run: " + run);
        }
        subjects = List.copyOf(subjects);
    }

    /** Returns the same span with this end. */
    public ChaosSpan endedAt(Instant time) {
        return new ChaosSpan(run, number, kind, action, text, subjects, start, Optional.of(time));
    }

    /** Returns a sentence about the span, such as "chaos cut the power of node-2". */
    public String sentence() {
        return kind == Kind.FAULT ? "chaos " + text : text;
    }
}
