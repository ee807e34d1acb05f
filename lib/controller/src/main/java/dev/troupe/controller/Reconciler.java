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

    /** Returns the controller's name in metrics. */
    default String name() {
        return WorkQueueMetrics.nameOf(getClass());
    }

    /** Returns the filters to follow. It is called again after {@link #told}. Resources may come and go, but each keeps its first filters. */
    List<FeedFilter> watched();

    /** Returns whether the last change may have altered {@link #watched}. */
    default boolean watchesOthers() {
        return false;
    }

    /** Adds a change to the view, and queues the affected keys. */
    void changed(Change change, Consumer<K> queue);

    /** Receives the controller's own object from the entity beside which it runs. */
    default void told(StoredObject self, Consumer<K> queue) {}

    /** Is called when all existing objects have been received. Reconciliations start after this call. */
    default void synced(Consumer<K> queue) {}

    /**
     * Compares desired with observed state, and writes differences. Reads its view before it returns. Runs again for
     * this key when the view contains its writes.
     */
    CompletionStage<ReconcileResult> reconcile(K key);

    /**
     * Returns whether the key must wait while {@link #changed} fails for an object, or its row is damaged. The view lacks that object or has an older
     * version, so a key waits if its reconciliation would delete, free or create something because of that.
     */
    default boolean dependsOn(K key, StoredObject unreadable) {
        return key.equals(unreadable.key());
    }

    /** Is called when a reconciliation has ended. */
    default void reconciled(K key, ReconcileResult result, Consumer<K> queue) {}

    /**
     * Returns how long the key waits for its next reconciliation, whatever changes meanwhile. It is asked when the view contains the
     * writes of the last one. See {@link Burst}.
     */
    default Duration pause(K key) {
        return Duration.ZERO;
    }

    /**
     * Returns what the cluster still needs from this controller, if anything, for {@code /readyz}. It is asked after
     * {@link #synced}, and no more once it was empty.
     */
    default Optional<String> unfinished() {
        return Optional.empty();
    }

    /** Is called when the controller stops on this node. It may start on another node. */
    default void stopped() {}
}
