package dev.troupe.cli.undo;

import dev.troupe.cli.history.Moment;
import dev.troupe.cli.undo.plan.Exclusion;
import dev.troupe.cli.undo.plan.UndoSelection;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the user has asked to undo. Texts are empty if they were not given.
 *
 * @param object {@code KIND/NAME}
 * @param to undoes all changes after this moment
 * @param since undoes changes from this moment on
 * @param until undoes changes up to this moment
 * @param timeout for each wait: until an object is gone, or a kind is served
 */
public record UndoRequest(
        String object,
        String namespace,
        String user,
        @Nullable Moment to,
        @Nullable Moment since,
        @Nullable Moment until,
        List<Exclusion> exclusions,
        Duration timeout) {

    /** @throws IllegalArgumentException if the options contradict each other, or select nothing */
    public UndoRequest {
        if (to != null && (since != null || until != null || !user.isEmpty())) {
            throw new IllegalArgumentException(
                    "--to undoes everybody's changes up to now; for one user or a period, use --since instead");
        }
        if (since == null && (until != null || !user.isEmpty())) {
            throw new IllegalArgumentException((user.isEmpty() ? "--until" : "--user") + " needs --since MOMENT");
        }
        if (object.isEmpty() && namespace.isEmpty() && since == null) {
            throw new IllegalArgumentException(
                    "say what to undo: KIND/NAME, -n NAMESPACE --to MOMENT, or --user NAME --since MOMENT");
        }
    }

    /** The same request with revisions for its moments: an age means another moment each time. */
    UndoRequest within(UndoSelection period) {
        return new UndoRequest(
                object,
                namespace,
                user,
                to == null ? null : Moment.parse(Long.toString(period.after())),
                since == null ? null : Moment.parse(Long.toString(period.after() + 1)),
                until == null ? null : Moment.parse(Long.toString(period.upTo())),
                exclusions,
                timeout);
    }

    boolean hasPeriod() {
        return to != null || since != null;
    }
}
