package dev.troupe.controller;

import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * The logic of a controller inside its {@link ReconcileLoop}, which calls all methods on one thread.
 *
 * @param <K> identifies an object, or a group of objects that are reconciled together
 */
public interface Reconciler<K> {

    /** The controller's name in metrics. */
    default String name() {
        return WorkQueueMetrics.nameOf(getClass());
    }

    /** The filters to follow. Called again after {@link #told}. Resources may come and go, but each keeps its first filters. */
    List<FeedFilter> watched();

    /** Whether the last change may have altered {@link #watched}. */
    default boolean watchesOthers() {
        return false;
    }

    /** Adds a change to the view, and queues the affected keys. */
    void changed(Change change, Consumer<K> queue);

    /** Receives the controller's own object from the entity beside which it runs. */
    default void told(StoredObject self, Consumer<K> queue) {}

    /** All existing objects have been received; reconciliations start after this call. */
    default void synced(Consumer<K> queue) {}

    /**
     * Compares desired with observed state, and writes differences. Reads its view before it returns. Runs again for
     * this key when the view contains its writes.
     */
    CompletionStage<ReconcileResult> reconcile(K key);

    /** A reconciliation has ended. */
    default void reconciled(K key, ReconcileResult result, Consumer<K> queue) {}

    /**
     * How long the key waits for its next reconciliation, whatever changes meanwhile. Asked when the view contains the
     * writes of the last one. See {@link Burst}.
     */
    default Duration pause(K key) {
        return Duration.ZERO;
    }

    /**
     * What a cluster needs from this controller and does not have yet, for {@code /readyz}; empty if nothing. Asked after
     * {@link #synced}, and no more once it was empty.
     */
    default Optional<String> unfinished() {
        return Optional.empty();
    }

    /** The controller stops here; it may start on another node. */
    default void stopped() {}
}
