package dev.troupe.controller;

import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** The logic of a controller for one object, beside the object's entity; called on one thread. */
public interface ObjectReconciler {

    /** Returns the filters to follow for this state of the object. See {@link Reconciler#watched}. */
    List<FeedFilter> watched(StoredObject self);

    /** Adds a change to the view. Returns whether it requires a reconciliation. */
    boolean changed(Change change);

    /** Compares desired with observed state, and writes differences. Reads its view before it returns. */
    CompletionStage<ReconcileResult> reconcile(StoredObject self);

    /** Returns how long the next reconciliation waits. See {@link Reconciler#pause}. */
    default Duration pause() {
        return Duration.ZERO;
    }
}
