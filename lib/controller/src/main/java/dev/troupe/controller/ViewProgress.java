package dev.troupe.controller;

import java.util.Arrays;
import java.util.BitSet;

/** Tracks the revision of an actor's view from the events of its {@link Informer}. For one thread. */
final class ViewProgress {
    private long[] revisions = {};
    private final BitSet synced = new BitSet();
    private long lowest;

    /** Sets the number of followed filters. */
    void expect(int filters) {
        if (revisions.length < filters) {
            revisions = Arrays.copyOf(revisions, filters);
            lowest = 0;
        }
    }

    void told(Informer.Event event) {
        int filter = event.filter();
        long before = revisions[filter];
        revisions[filter] = Math.max(before, event.revision());
        if (before == lowest) {
            lowest = Long.MAX_VALUE;
            for (long revision : revisions) {
                lowest = Math.min(lowest, revision);
            }
        }
        if (event instanceof Informer.Event.Synced) {
            synced.set(filter);
        }
    }

    /** Whether all objects that existed when the filters were added have been received. */
    boolean complete() {
        return revisions.length > 0 && synced.cardinality() == revisions.length;
    }

    /** The view contains all changes up to this revision. */
    long revision() {
        return lowest;
    }
}
