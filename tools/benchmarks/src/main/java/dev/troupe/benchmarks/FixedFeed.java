package dev.troupe.benchmarks;

import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A feed of given objects, without a database. */
final class FixedFeed implements ChangeFeed {
    private final Map<ResourceKey, StoredObject> objects = new LinkedHashMap<>();
    private final List<Subscribed> subscribed = new ArrayList<>();

    private record Subscribed(FeedFilter filter, Subscriber subscriber) implements Subscription {
        @Override
        public void requestBookmark() {}

        @Override
        public void close() {}
    }

    void add(StoredObject object) {
        objects.put(object.key(), object);
    }

    /** Tells the subscribers, on the calling thread. */
    void deliver(Change change) {
        for (Subscribed each : subscribed) {
            if (each.filter().test(change.object())) {
                each.subscriber().changed(change);
            }
        }
    }

    @Override
    public long head() {
        return 0;
    }

    @Override
    public CompletionStage<Void> await(long revision) {
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletionStage<Long> catchUp() {
        return CompletableFuture.completedFuture(0L);
    }

    @Override
    public Optional<StoredObject> find(ResourceKey key) {
        return Optional.ofNullable(objects.get(key));
    }

    @Override
    public Listing list(FeedFilter filter) {
        return new Listing(0, objects.values().stream().filter(filter::test).toList());
    }

    @Override
    public Subscription subscribe(FeedFilter filter, long fromRevision, Subscriber subscriber) {
        Subscribed next = new Subscribed(filter, subscriber);
        subscribed.add(next);
        return next;
    }
}
