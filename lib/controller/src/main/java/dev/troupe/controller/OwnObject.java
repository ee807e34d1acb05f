package dev.troupe.controller;

import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs an {@link ObjectReconciler} in a loop whose only key is the object's. */
final class OwnObject implements Reconciler<ResourceKey> {
    private final ResourceKey key;
    private final ChangeFeed feed;
    private final ObjectReconciler reconciler;
    private @Nullable StoredObject self;
    private @Nullable StoredObject actedOn;
    private boolean running;

    OwnObject(ResourceKey key, ChangeFeed feed, ObjectReconciler reconciler) {
        this.key = key;
        this.feed = feed;
        this.reconciler = reconciler;
    }

    @Override
    public String name() {
        return WorkQueueMetrics.nameOf(reconciler.getClass());
    }

    @Override
    public List<FeedFilter> watched() {
        return self == null ? List.of() : reconciler.watched(self);
    }

    /** A change during a reconciliation may be the controller's own write: {@link #reconciled} decides. */
    @Override
    public void told(StoredObject object, Consumer<ResourceKey> queue) {
        if (self == null || object.revision() > self.revision()) {
            self = object;
            if (!running) {
                queue.accept(key);
            }
        }
    }

    @Override
    public void changed(Change change, Consumer<ResourceKey> queue) {
        if (reconciler.changed(change)) {
            queue.accept(key);
        }
    }

    @Override
    public boolean dependsOn(ResourceKey own, StoredObject unreadable) {
        return self != null && self.header().uid().equals(unreadable.header().controllerUid());
    }

    @Override
    public void synced(Consumer<ResourceKey> queue) {
        queue.accept(key);
    }

    @Override
    public CompletionStage<ReconcileResult> reconcile(ResourceKey own) {
        StoredObject now = self;
        if (now == null) {
            return CompletableFuture.completedFuture(ReconcileResult.NOTHING);
        }
        actedOn = now;
        running = true;
        return lacksDeletion(now) ? ReconcileResult.nothing() : reconciler.reconcile(now);
    }

    /**
     * The feed may show a deletion, and the dependents that it has orphaned, before the entity knows that its write has committed. A
     * controller that adopted them again would have them deleted with their owner.
     */
    private boolean lacksDeletion(StoredObject told) {
        return feed.head() > told.revision()
                && feed.find(key)
                        .filter(seen -> seen.header().uid().equals(told.header().uid())
                                && seen.header().terminating() == told.header().terminating())
                        .isEmpty();
    }

    @Override
    public void reconciled(ResourceKey own, ReconcileResult result, Consumer<ResourceKey> queue) {
        if (result.self() != null) {
            told(result.self(), queue);
        }
        running = false;
        if (hasChanged(result.failed())) {
            queue.accept(key);
        }
    }

    @Override
    public Duration pause(ResourceKey own) {
        return reconciler.pause();
    }

    /**
     * Whether the object differs from the reconciled one. It may differ only by the written status, but the response
     * may contain other changes too, and another reconciliation costs little. After a failure an immediate retry would
     * not help, so the generation must have changed.
     */
    private boolean hasChanged(boolean failed) {
        if (self == null || actedOn == null || self.revision() == actedOn.revision()) {
            return false;
        }
        return !failed || self.metadata().generation() != actedOn.metadata().generation();
    }
}
