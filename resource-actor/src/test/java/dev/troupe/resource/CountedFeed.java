package dev.troupe.resource;

import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/** Counts open subscriptions; if broken, the next read of an object fails. */
public final class CountedFeed implements ChangeFeed {
    private final ChangeFeed real;
    public final AtomicInteger open = new AtomicInteger();
    public final AtomicBoolean broken = new AtomicBoolean();

    public CountedFeed(ChangeFeed real) {
        this.real = real;
    }

    @Override
    public long head() {
        return real.head();
    }

    @Override
    public CompletionStage<Void> await(long revision) {
        return real.await(revision);
    }

    @Override
    public CompletionStage<Long> catchUp() {
        return real.catchUp();
    }

    @Override
    public Optional<StoredObject> find(ResourceKey key) {
        if (broken.getAndSet(false)) {
            throw new IllegalStateException("a fault");
        }
        return real.find(key);
    }

    @Override
    public Listing list(FeedFilter filter) {
        return real.list(filter);
    }

    @Override
    public Subscription subscribe(FeedFilter filter, long fromRevision, Subscriber subscriber) {
        Subscription subscription = real.subscribe(filter, fromRevision, subscriber);
        open.incrementAndGet();
        return new Subscription() {
            @Override
            public void requestBookmark() {
                subscription.requestBookmark();
            }

            @Override
            public void close() {
                open.decrementAndGet();
                subscription.close();
            }
        };
    }
}
