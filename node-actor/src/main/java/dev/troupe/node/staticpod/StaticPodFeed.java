package dev.troupe.node.staticpod;

import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.node.plan.staticpod.StaticPod;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.pod.MirrorPods;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The cluster's feed with this node's static pods instead of its mirror pods. The revisions of static pods are the
 * store's, so each subscription to pods begins with all of them.
 *
 * @param shown changes a static pod for the readers
 */
record StaticPodFeed(ChangeFeed cluster, StaticPodStore store, String node, UnaryOperator<StoredObject> shown)
        implements ChangeFeed {

    @Override
    public long head() {
        return cluster.head();
    }

    @Override
    public CompletionStage<Void> await(long revision) {
        return cluster.await(revision);
    }

    @Override
    public CompletionStage<Long> catchUp() {
        return cluster.catchUp();
    }

    /** Finds a static pod only through its mirror, and only under its own name: anybody can write an annotation. */
    @Override
    public Optional<StoredObject> find(ResourceKey key) {
        Optional<StoredObject> found = cluster.find(key);
        if (found.isEmpty() || !key.resource().equals(Resources.PODS) || !isOwnMirror(found.get())) {
            return found;
        }
        return store.find(MirrorPods.uidOnNode(found.get()))
                .filter(pod -> pod.key().equals(key))
                .map(pod -> shown.apply(pod.object()));
    }

    @Override
    public Set<ResourceKey> unreadable() {
        return cluster.unreadable();
    }

    @Override
    public Listing list(FeedFilter filter) {
        if (!filter.resource().equals(Resources.PODS)) {
            return cluster.list(filter);
        }
        Listing listing = cluster.list(withoutMirrors(filter));
        Stream<StoredObject> own =
                store.all().stream().map(StaticPod::object).filter(filter::test).map(shown);
        return new Listing(
                listing.revision(),
                Stream.concat(own, listing.objects().stream()).toList());
    }

    @Override
    public Subscription follow(FeedFilter filter, Subscriber subscriber) {
        return filter.resource().equals(Resources.PODS)
                ? both(filter, subscriber, () -> cluster.follow(withoutMirrors(filter), subscriber))
                : cluster.follow(filter, subscriber);
    }

    @Override
    public Subscription subscribe(FeedFilter filter, long fromRevision, Subscriber subscriber) {
        return filter.resource().equals(Resources.PODS)
                ? both(filter, subscriber, () -> cluster.subscribe(withoutMirrors(filter), fromRevision, subscriber))
                : cluster.subscribe(filter, fromRevision, subscriber);
    }

    /** Static pods come first, so that they are known when the subscriber is synced. */
    private Subscription both(FeedFilter filter, Subscriber subscriber, Supplier<Subscription> ofCluster) {
        Consumer<Change> listener = change -> {
            if (filter.test(change.object())) {
                subscriber.changed(change.with(shown.apply(change.object())));
            }
        };
        store.follow(listener);
        try {
            return new Both(ofCluster.get(), () -> store.unfollow(listener));
        } catch (RuntimeException e) {
            store.unfollow(listener);
            throw e;
        }
    }

    private FeedFilter withoutMirrors(FeedFilter filter) {
        return filter.matching(pod -> filter.matches().test(pod) && !isOwnMirror(pod));
    }

    private boolean isOwnMirror(StoredObject pod) {
        return pod.header().nodeName().equals(node) && MirrorPods.is(pod);
    }

    private record Both(Subscription ofCluster, Runnable unfollow) implements Subscription {
        @Override
        public void requestBookmark() {
            ofCluster.requestBookmark();
        }

        @Override
        public void close() {
            unfollow.run();
            ofCluster.close();
        }
    }
}
