package dev.troupe.protocol.feed;

import dev.troupe.api.ApiException;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.UnreadableObjects;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * This node's view of the cluster: the current objects, a window of recent rows, and every new row in revision order.
 * Safe for use by many threads.
 */
public interface ChangeFeed {

    /** Returns the highest revision that this node has applied. All changes up to it are visible here. */
    long head();

    /** Completes once {@link #head()} has reached {@code revision}. A caller that gives up may fail the result. */
    CompletionStage<Void> await(long revision);

    /** Reads the committed head from the database, and completes with it when this node has applied it. */
    CompletionStage<Long> catchUp();

    /** Returns the object in this node's view. */
    Optional<StoredObject> find(ResourceKey key);

    /**
     * Returns the object in this node's view, for a caller that is to learn whether it exists.
     *
     * @throws ApiException 404 if it does not exist, 500 if it cannot be read
     */
    default StoredObject require(ResourceKey key) {
        if (unreadable().contains(key)) {
            throw UnreadableObjects.refusal(key);
        }
        return find(key).orElseThrow(() -> ApiException.notFound(key));
    }

    /**
     * Returns the objects that exist, but whose last row cannot be decoded. The view keeps an earlier version of such an
     * object if it has one, and otherwise lacks it.
     */
    default Set<ResourceKey> unreadable() {
        return Set.of();
    }

    /** Returns the matching objects in key order, and the revision of this state. */
    Listing list(FeedFilter filter);

    /**
     * Returns a part of {@link #list}, which need not read the other objects.
     *
     * @param after the key after which the part begins, which belongs to the filter's resource
     * @param about how many objects it should have, at least 1; it may have more or fewer
     */
    default Part listAfter(FeedFilter filter, ResourceKey after, int about) {
        Listing all = list(filter);
        List<StoredObject> rest = all.objects().stream()
                .filter(object -> object.key().compareTo(after) > 0)
                .toList();
        return rest.size() < about
                ? new Part(all.revision(), rest, null)
                : new Part(
                        all.revision(),
                        rest.subList(0, about),
                        rest.get(about - 1).key());
    }

    /**
     * Subscribes to changes after {@code fromRevision}. Rows between it and the head are delivered first.
     *
     * @param fromRevision the last revision that the subscriber knows. With 0, it first gets all existing objects as
     *     ADDED, then {@link Subscriber#synced}, and then the changes
     * @throws ApiException 410 Expired if the window does not contain this revision any more
     */
    Subscription subscribe(FeedFilter filter, long fromRevision, Subscriber subscriber);

    /**
     * Delivers the existing objects as ADDED before it returns, and then every change. So what the subscriber knows is
     * complete from the start.
     */
    default Subscription follow(FeedFilter filter, Subscriber subscriber) {
        Listing existing = list(filter);
        existing.objects().forEach(object -> subscriber.changed(new Change(Change.Type.ADDED, object, null)));
        return subscribe(filter, existing.revision(), subscriber);
    }

    /**
     * @param revision the revision of this state
     */
    record Listing(long revision, List<StoredObject> objects) {}

    /**
     * All matching objects in a range of keys.
     *
     * @param revision the revision of this state
     * @param last the last key of the range, which need not have an object; null if the range has no end
     */
    record Part(
            long revision,
            List<StoredObject> objects,
            @Nullable ResourceKey last) {}

    /** Receives changes on the feed's thread, in revision order; must not block or throw. */
    interface Subscriber {
        void changed(Change change);

        /** All existing objects have been delivered; the view is as of {@code revision}. */
        default void synced(long revision) {}

        /** All changes up to this revision have been delivered to this subscriber. */
        default void bookmark(long revision) {}
    }

    /** An active subscription. */
    interface Subscription extends AutoCloseable {
        /** Requests a {@link Subscriber#bookmark}, delivered in order with the changes. */
        void requestBookmark();

        @Override
        void close();
    }
}
