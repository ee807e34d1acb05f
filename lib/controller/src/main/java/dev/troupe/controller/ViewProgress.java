package dev.troupe.controller;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Tracks the revision of an actor's view from the events of its {@link Informer}. For one thread. */
final class ViewProgress {
    private final Map<Integer, Long> revisions = new HashMap<>();
    private final Set<Integer> loading = new HashSet<>();
    private long lowest;

    /** Sets the followed filters. Late events of others do not count. */
    void expect(Set<Integer> filters) {
        revisions.keySet().retainAll(filters);
        loading.retainAll(filters);
        for (Integer filter : filters) {
            if (revisions.putIfAbsent(filter, 0L) == null) {
                loading.add(filter);
            }
        }
        lowest = revisions.isEmpty() ? 0 : Collections.min(revisions.values());
    }

    void told(Informer.Event event) {
        Long before = revisions.get(event.filter());
        if (before != null && before < event.revision()) {
            revisions.put(event.filter(), event.revision());
            if (before == lowest) {
                lowest = Collections.min(revisions.values());
            }
        }
        if (event instanceof Informer.Event.Synced) {
            loading.remove(event.filter());
        }
    }

    /** Whether all objects that existed when the filters were added have been received. */
    boolean complete() {
        return !revisions.isEmpty() && loading.isEmpty();
    }

    /** The view contains all changes up to this revision. */
    long revision() {
        return lowest;
    }
}
