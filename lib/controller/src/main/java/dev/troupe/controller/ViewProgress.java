package dev.troupe.controller;

import java.util.ArrayList;
import java.util.List;

/** Tracks the revision of an actor's view from the events of its {@link Informer}. For one thread. */
final class ViewProgress {
    private final List<Long> revisions = new ArrayList<>();
    private final List<Boolean> synced = new ArrayList<>();

    /** Sets the number of followed filters. */
    void expect(int filters) {
        while (revisions.size() < filters) {
            revisions.add(0L);
            synced.add(false);
        }
    }

    void told(Informer.Event event) {
        int filter = event.filter();
        revisions.set(filter, Math.max(revisions.get(filter), event.revision()));
        if (event instanceof Informer.Event.Synced) {
            synced.set(filter, true);
        }
    }

    /** Whether all objects that existed when the filters were added have been received. */
    boolean complete() {
        return !synced.isEmpty() && !synced.contains(false);
    }

    /** The view contains all changes up to this revision. */
    long revision() {
        return revisions.stream().mapToLong(Long::longValue).min().orElse(0);
    }
}
