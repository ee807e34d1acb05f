package dev.troupe.persistence.feed;

import dev.troupe.api.ApiException;
import dev.troupe.api.ResourceKey;
import dev.troupe.persistence.journal.CommittedRow;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.feed.KeyOrder;
import dev.troupe.protocol.journal.ChangeType;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.UnreadableObjects;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's view: the objects, the window of recent rows, subscribers, and callers that wait for a revision. The
 * feed's thread writes; any thread reads.
 */
final class FeedView {
    private static final Logger LOG = LoggerFactory.getLogger(FeedView.class);

    private final Object lock = new Object();
    private final ObjectTable objects = new ObjectTable();
    private final Set<ResourceKey> unreadable = ConcurrentHashMap.newKeySet();
    private final WatchCache window;
    private final SubscriptionIndex routes = new SubscriptionIndex();
    private final PriorityQueue<Waiter> waiters = new PriorityQueue<>(Comparator.comparingLong(Waiter::revision));
    private volatile long head;
    private volatile long compacted;

    private record Waiter(long revision, CompletableFuture<Void> reached) {}

    /** A row and its subscriber. */
    record Delivery(FeedSubscription to, WatchCacheEvent row) {}

    /**
     * Tasks for the caller after a batch was applied.
     *
     * @param deliveries in order
     * @param reached completes the callers whose revision was reached
     */
    record Applied(List<Delivery> deliveries, List<CompletableFuture<Void>> reached) {}

    FeedView(int windowRows, long windowBytes) {
        this.window = new WatchCache(windowRows, windowBytes);
    }

    long head() {
        return head;
    }

    /** Adds an object with its state before the start of the window; only before {@link #startAt}. */
    void load(CommittedRow row) {
        StoredObject object = row.object();
        if (object == null || row.type() == ChangeType.DELETED) {
            return;
        }
        if (UnreadableObjects.isPlaceholder(object)) {
            setAside(object);
        } else {
            objects.put(object);
        }
    }

    /** Subscribers learn nothing of an unreadable object, so what an earlier version has caused stays. */
    private void setAside(StoredObject placeholder) {
        if (unreadable.add(placeholder.key())) {
            LOG.error("revision {}: {}", placeholder.revision(), UnreadableObjects.problem(placeholder.key()));
        }
    }

    ObjectMemory memory() {
        return objects.memory();
    }

    Set<ResourceKey> unreadable() {
        return Collections.unmodifiableSet(unreadable);
    }

    void startAt(long revision) {
        synchronized (lock) {
            window.startAt(revision);
            head = revision;
        }
    }

    /** Watches cannot resume below this revision any more. */
    void compacted(long revision) {
        synchronized (lock) {
            compacted = Math.max(compacted, revision);
        }
    }

    /** All objects and the revision of this state. Blocks the feed while it copies. */
    ChangeFeed.Listing everything() {
        synchronized (lock) {
            return new ChangeFeed.Listing(head, objects.all());
        }
    }

    /** Applies the next rows, which must follow the head without a gap. */
    Applied apply(List<CommittedRow> rows) {
        List<Delivery> deliveries = new ArrayList<>();
        synchronized (lock) {
            for (CommittedRow row : rows) {
                WatchCacheEvent applied = apply(row);
                window.append(applied);
                if (applied != null) {
                    routes.concerned(applied, to -> deliveries.add(new Delivery(to, applied)));
                }
            }
            head += rows.size();
            return new Applied(deliveries, reached());
        }
    }

    private @Nullable WatchCacheEvent apply(CommittedRow row) {
        StoredObject object = row.object();
        ChangeType type = row.type();
        if (object == null || type == null) {
            return null;
        }
        if (type != ChangeType.DELETED && UnreadableObjects.isPlaceholder(object)) {
            setAside(object);
            return null;
        }
        WatchCacheEvent applied = switch (type) {
            case CREATED, UPDATED -> new WatchCacheEvent(object, true, objects.put(object));
            case DELETED -> remove(object);
        };
        unreadable.remove(object.key());
        return applied;
    }

    /** Clients may still have an unreadable object from before this node's start, so they learn of its deletion too. */
    private WatchCacheEvent remove(StoredObject last) {
        StoredObject previous = objects.remove(last.key());
        if (!UnreadableObjects.isPlaceholder(last)) {
            return new WatchCacheEvent(last, false, previous);
        }
        StoredObject known = previous == null ? last : previous;
        return new WatchCacheEvent(known.at(last.revision()), false, known);
    }

    private List<CompletableFuture<Void>> reached() {
        List<CompletableFuture<Void>> reached = new ArrayList<>();
        for (Waiter next = waiters.peek(); next != null && next.revision() <= head; next = waiters.peek()) {
            reached.add(next.reached());
            waiters.poll();
        }
        return reached;
    }

    CompletableFuture<Void> await(long revision) {
        if (revision <= head) {
            return CompletableFuture.completedFuture(null);
        }
        synchronized (lock) {
            if (revision <= head) {
                return CompletableFuture.completedFuture(null);
            }
            CompletableFuture<Void> reached = new CompletableFuture<>();
            Waiter waiter = new Waiter(revision, reached);
            waiters.add(waiter);
            reached.exceptionally(
                    _ -> { // its caller has given up, and the revision may never come
                        synchronized (lock) {
                            waiters.remove(waiter);
                            return null;
                        }
                    });
            return reached;
        }
    }

    Optional<StoredObject> find(ResourceKey key) {
        return Optional.ofNullable(objects.find(key));
    }

    ChangeFeed.Listing list(FeedFilter filter) {
        return list(filter, null);
    }

    ChangeFeed.Part listAfter(FeedFilter filter, ResourceKey after, int about) {
        return list(filter, after, about, null);
    }

    /** Lists objects, and registers a subscription at exactly the revision of the list. */
    ChangeFeed.Listing listAndRegister(FeedSubscription subscription) {
        return list(subscription.filter(), subscription);
    }

    private ChangeFeed.Listing list(FeedFilter filter, @Nullable FeedSubscription registering) {
        ChangeFeed.Part all = list(filter, null, Integer.MAX_VALUE, registering);
        return new ChangeFeed.Listing(all.revision(), all.objects());
    }

    /**
     * Collects objects without blocking the feed, so the result may mix several revisions. The rows applied meanwhile
     * then update it to one revision; objects without such rows did not change.
     */
    private ChangeFeed.Part list(
            FeedFilter filter, @Nullable ResourceKey after, int maxObjects, @Nullable FeedSubscription registering) {
        while (true) {
            long before = head;
            List<StoredObject> found = objects.matching(filter, after, maxObjects);
            List<WatchCacheEvent> meanwhile;
            long now;
            synchronized (lock) {
                if (window.floor() > before) {
                    continue; // so slow that the window does not contain the start any more
                }
                meanwhile = window.after(before, filter.resource());
                now = head;
                if (registering != null) {
                    routes.add(registering);
                }
            }
            ResourceKey last =
                    found.size() < maxObjects ? null : found.getLast().key();
            SortedMap<ResourceKey, Optional<StoredObject>> changes = new TreeMap<>();
            for (WatchCacheEvent row : meanwhile) {
                StoredObject object = row.object();
                if (KeyOrder.isBetween(object.key(), after, last)) {
                    changes.put(
                            object.key(), row.exists() && filter.test(object) ? Optional.of(object) : Optional.empty());
                }
            }
            return new ChangeFeed.Part(now, KeyOrder.with(found, changes), last);
        }
    }

    /**
     * Registers a subscription and returns the missed rows.
     *
     * @throws ApiException 410 if the window does not reach back to this revision
     */
    List<WatchCacheEvent> register(FeedSubscription subscription, long after) {
        synchronized (lock) {
            long floor = Math.max(window.floor(), compacted);
            if (after < floor) {
                throw ApiException.expired("too old resource version: " + after + " (" + floor + ")");
            }
            routes.add(subscription);
            return window.after(after, subscription.filter().resource());
        }
    }

    void unregister(FeedSubscription subscription) {
        synchronized (lock) {
            routes.remove(subscription);
        }
    }
}
