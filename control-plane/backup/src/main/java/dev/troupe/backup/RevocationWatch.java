package dev.troupe.backup;

import dev.troupe.api.Resources;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.RevokedAccess;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.TroupeState;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Notices the changes that take access away, so that a backup can have them before its cluster is lost (ADR 97). */
final class RevocationWatch implements AutoCloseable {
    private final ChangeFeed feed;
    private final AtomicLong latest;
    private final List<ChangeFeed.Subscription> subscriptions = new ArrayList<>();

    /** Any earlier revision may have been a revocation that this node has missed, so the present one counts as one. */
    RevocationWatch(ChangeFeed feed) {
        this.feed = feed;
        this.latest = new AtomicLong(feed.head());
    }

    /** @param listener is called on the feed's thread after each revocation */
    void start(Runnable listener) {
        List<FeedFilter> filters = new ArrayList<>();
        RevokedAccess.RESOURCES.forEach(resource -> filters.add(FeedFilter.of(resource)));
        filters.add(FeedFilter.of(Resources.SECRETS));
        filters.add(FeedFilter.of(Resources.CONFIG_MAPS).inNamespace(TroupeState.REVOKED_CERTIFICATES.namespace()));
        for (FeedFilter filter : filters) {
            subscriptions.add(feed.subscribe(filter, feed.head(), change -> {
                if (revokes(change)) {
                    latest.accumulateAndGet(change.revision(), Math::max);
                    listener.run();
                }
            }));
        }
    }

    /** The revision of the last revocation. */
    long latest() {
        return latest.get();
    }

    private static boolean revokes(Change change) {
        StoredObject object = change.object();
        if (object.key().equals(TroupeState.REVOKED_CERTIFICATES)) {
            return true;
        }
        if (change.type() != Change.Type.DELETED) {
            return change.previous() instanceof StoredObject previous
                    && RevokedAccess.RESOURCES.contains(object.key().resource())
                    && RevokedAccess.between(previous, object).isPresent();
        }
        return TroupeState.contains(object.key())
                || RevokedAccess.isToken(object)
                || RevokedAccess.between(object, null).isPresent();
    }

    @Override
    public void close() {
        subscriptions.forEach(ChangeFeed.Subscription::close);
    }
}
