package dev.troupe.admission.dynamic;

import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.object.ObjectClient;
import dev.troupe.protocol.object.StoredObject;

/** The namespaces of requests. */
public final class NamespaceLookup {
    private final ObjectClient entities;
    private final ChangeFeed feed;

    public NamespaceLookup(ObjectClient entities, ChangeFeed feed) {
        this.entities = entities;
        this.feed = feed;
    }

    /** @throws dev.troupe.api.ApiException 404 if there is none */
    public StoredObject get(String name) {
        ResourceKey key = ResourceKey.clusterScoped(Resources.NAMESPACES, name);
        // This node may not have received a new namespace yet, so ask its entity.
        return feed.find(key).orElseGet(() -> Stages.await(entities.get(key)));
    }
}
