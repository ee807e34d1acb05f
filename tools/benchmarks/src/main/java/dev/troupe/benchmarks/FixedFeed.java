package dev.troupe.benchmarks;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A feed of given objects, without a database. */
public final class FixedFeed implements ChangeFeed {
    private final Map<ResourceKey, StoredObject> objects = new LinkedHashMap<>();
    private final List<Subscribed> subscribed = new ArrayList<>();

    private record Subscribed(FeedFilter filter, Subscriber subscriber) implements Subscription {
        @Override
        public void requestBookmark() {}

        @Override
        public void close() {}
    }

    /** Adds 100 pods on the node {@code n}, ten for each of the Deployments {@code web-0} to {@code web-9} in {@code shop}. */
    public List<StoredObject> addPods() {
        String pod = """
                {"metadata":{"namespace":"shop","name":"%s","uid":"%s","labels":{"pod-template-hash":"5d9f7c6b84"},
                  "creationTimestamp":"2026-01-01T00:00:00Z",
                  "ownerReferences":[{"apiVersion":"apps/v1","kind":"ReplicaSet","name":"%s","controller":true}]},
                 "spec":{"nodeName":"n","containers":[{"name":"c","resources":{"limits":{"cpu":"200m","memory":"1Gi"}}}]},
                 "status":{"containerStatuses":[{"name":"c","restartCount":0}]}}""";
        for (int i = 0; i < 100; i++) {
            String set = "web-" + i / 10 + "-5d9f7c6b84";
            ResourceKey key = new ResourceKey(Resources.PODS, "shop", set + '-' + i);
            UUID uid = UUID.nameUUIDFromBytes(new byte[] {(byte) i});
            add(StoredObject.of(key, (ObjectNode) Json.read(pod.formatted(key.name(), uid, set))));
        }
        return list(FeedFilter.of(Resources.PODS)).objects();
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
