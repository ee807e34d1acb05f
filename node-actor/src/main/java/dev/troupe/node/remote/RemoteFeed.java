package dev.troupe.node.remote;

import dev.troupe.api.ApiException;
import dev.troupe.api.Failures;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.log.FailureLog;
import dev.troupe.protocol.network.Gateways;
import dev.troupe.protocol.node.CacheDigest;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.trace.Tracing;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** The change feed of a worker: its Node, its pods and what these refer to, as a control node sends them. */
public final class RemoteFeed implements ChangeFeed {
    private static final FailureLog FAILURES = new FailureLog(LoggerFactory.getLogger(RemoteFeed.class), "node-agent");
    private static final int CATCH_UP_SECONDS = 5;

    private final RemoteObjectCache mirror = new RemoteObjectCache();
    private final List<RemoteSubscription> subscriptions = new CopyOnWriteArrayList<>();
    private final List<Waiter> waiters = new CopyOnWriteArrayList<>();
    private final Supplier<CompletableFuture<Long>> committedHead;

    /**
     * Routes that are held back until the end of a batch. A batch is not in the order of creation, and no list may show
     * an Ingress without the older one that guards one of its paths.
     */
    private final List<Step> heldRoutes = new ArrayList<>();

    private interface Step {
        void run() throws IOException;
    }

    private record Waiter(long revision, CompletableFuture<Void> reached) {}

    /**
     * @param committedHead requests the committed head from a control node, which also sends it here after all changes
     *     up to it
     */
    public RemoteFeed(Supplier<CompletableFuture<Long>> committedHead) {
        this.committedHead = committedHead;
    }

    /** A summary of the objects that the worker of this name has. */
    CacheDigest digest(String node) {
        return mirror.digest(node);
    }

    /** @throws IOException if the connection must end */
    void take(FeedLine line) throws IOException {
        List<Waiter> reached;
        synchronized (mirror) {
            switch (line) {
                case FeedLine.Begin begin -> {
                    heldRoutes.clear();
                    mirror.begin(begin.revision(), begin.buckets());
                }
                case FeedLine.Synced(long revision, var unreadable) -> {
                    releaseRoutes();
                    mirror.synced(revision, unreadable).forEach(this::deliver);
                }
                case FeedLine.Head(long head, var unreadable) -> {
                    releaseRoutes();
                    mirror.reached(head, unreadable).forEach(this::deliver);
                    subscriptions.forEach(subscription -> subscription.bookmarkIfAsked(head));
                }
                case FeedLine.Exists exists ->
                    change(exists.object().key(), () -> deliver(mirror.exists(exists.object()), exists.traceparent()));
                case FeedLine.Gone gone ->
                    change(gone.key(), () -> deliver(mirror.gone(gone.key()), gone.traceparent()));
                case FeedLine.Delta delta ->
                    change(delta.key, () -> {
                        StoredObject held = mirror.find(delta.key).orElse(null);
                        if (held == null || held.revision() < delta.revision) {
                            deliver(mirror.exists(delta.applyTo(held)), delta.traceparent);
                        }
                    });
            }
            reached = waiters.isEmpty() ? List.of() : reached();
        }
        reached.forEach(waiter -> waiter.reached().complete(null));
    }

    private void change(ResourceKey key, Step step) throws IOException {
        if (Gateways.ROUTING.contains(key.resource())) {
            heldRoutes.add(step);
        } else {
            step.run();
        }
    }

    private void releaseRoutes() throws IOException {
        for (Step step : heldRoutes) {
            step.run();
        }
        heldRoutes.clear();
    }

    private void deliver(List<Change> changes, @Nullable String cause) {
        for (Change change : changes) {
            Tracing.committed(change.revision(), cause);
            deliver(change);
        }
    }

    private void deliver(Change change) {
        for (RemoteSubscription subscription : subscriptions) {
            subscription.deliver(change);
        }
    }

    private List<Waiter> reached() {
        List<Waiter> reached = new ArrayList<>();
        if (mirror.complete()) {
            for (Waiter waiter : waiters) {
                if (waiter.revision() <= mirror.head()) {
                    reached.add(waiter);
                }
            }
            waiters.removeAll(reached);
        }
        return reached;
    }

    @Override
    public long head() {
        return mirror.head();
    }

    @Override
    public CompletionStage<Void> await(long revision) {
        if (mirror.complete() && revision <= mirror.head()) {
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<Void> reached = waitFor(revision);
        // The head arrives once a second; a caller that waits for it requests it.
        committedHead.get().exceptionally(unreachable -> {
            FAILURES.warn("get the latest revision from", "a control node", unreachable);
            return 0L;
        });
        return reached;
    }

    private CompletableFuture<Void> waitFor(long revision) {
        Waiter waiter = new Waiter(revision, new CompletableFuture<>());
        synchronized (mirror) {
            if (mirror.complete() && revision <= mirror.head()) {
                return CompletableFuture.completedFuture(null);
            }
            waiters.add(waiter);
        }
        waiter.reached().whenComplete((done, late) -> waiters.remove(waiter));
        return waiter.reached();
    }

    @Override
    public CompletionStage<Long> catchUp() {
        return committedHead
                .get()
                .thenCompose(head -> waitFor(head).thenApply(reached -> head))
                .orTimeout(CATCH_UP_SECONDS, TimeUnit.SECONDS)
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                        ApiException.unavailable("no control node sends its state: " + Failures.text(failure), 1)));
    }

    @Override
    public Optional<StoredObject> find(ResourceKey key) {
        return mirror.find(key);
    }

    /** The number of objects of a resource. */
    int count(String resource) {
        return mirror.count(resource);
    }

    @Override
    public Set<ResourceKey> unreadable() {
        return mirror.unreadable();
    }

    @Override
    public Listing list(FeedFilter filter) {
        synchronized (mirror) {
            return new Listing(mirror.head(), mirror.list(filter));
        }
    }

    /**
     * Lists and subscribes in one step, because an object that this node has just come to need can be older than the
     * list.
     */
    @Override
    public Subscription follow(FeedFilter filter, Subscriber subscriber) {
        synchronized (mirror) {
            return ChangeFeed.super.follow(filter, subscriber);
        }
    }

    /** There is no history: from revision 0 all objects are sent first, from another one those that are newer. */
    @Override
    public Subscription subscribe(FeedFilter filter, long fromRevision, Subscriber subscriber) {
        synchronized (mirror) {
            RemoteSubscription subscription = new RemoteSubscription(filter, subscriber, subscriptions::remove);
            for (StoredObject object : mirror.list(filter)) {
                if (object.revision() > fromRevision) {
                    subscription.deliver(new Change(Change.Type.ADDED, object, null));
                }
            }
            if (fromRevision == 0) {
                subscriber.synced(mirror.head());
            }
            subscriptions.add(subscription);
            return subscription;
        }
    }
}
