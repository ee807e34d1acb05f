package dev.troupe.undoplanner.plan;

import java.util.List;
import java.util.function.Predicate;

/** Unbroken sequences of changes. */
final class Runs {
    private Runs() {}

    /** The last unbroken run of selected changes; empty if none is selected. */
    static List<Integer> last(List<Integer> changes, Predicate<Integer> selected) {
        return changes.reversed().stream()
                .dropWhile(selected.negate())
                .takeWhile(selected)
                .toList()
                .reversed();
    }
}
