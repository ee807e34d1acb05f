package dev.troupe.ingresscontrollers.gateway;

import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.proxy.gateway.adapter.GatewayCertificates;
import dev.troupe.proxy.gateway.plan.GatewayInputs;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Reads the inputs of a plan from the feed, and remembers which objects it needed: only their changes matter. */
final class FeedInputs implements GatewayInputs {
    private final ChangeFeed feed;
    private final GatewayCertificates certificates = new GatewayCertificates();
    /** Read on the feed's thread too. */
    private final Set<ResourceKey> named = ConcurrentHashMap.newKeySet();

    private final Set<ResourceKey> recent = new HashSet<>();

    FeedInputs(ChangeFeed feed) {
        this.feed = feed;
    }

    GatewayCertificates certificates() {
        return certificates;
    }

    /** Forgets the objects that were not read since the last call. */
    void forgetOthers() {
        named.retainAll(recent);
        certificates.retain(recent);
        recent.clear();
    }

    boolean isNamed(ResourceKey key) {
        return named.contains(key);
    }

    /** The objects of a resource that a plan has asked for. */
    FeedFilter named(String resource) {
        return FeedFilter.of(resource).matching(object -> named.contains(object.key()));
    }

    @Override
    public List<StoredObject> all(String resource) {
        return feed.list(FeedFilter.of(resource)).objects();
    }

    @Override
    public Optional<StoredObject> find(ResourceKey key) {
        // First, so that no change after the read is missed.
        named.add(key);
        recent.add(key);
        return feed.find(key);
    }

    @Override
    public Optional<String> certificateProblem(StoredObject secret) {
        return certificates.problem(secret);
    }
}
