package dev.troupe.node.plan.staticpod;

import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.object.StoredObject;

/**
 * A static pod as its node keeps it.
 *
 * @param file the name of its manifest
 * @param hash {@link StaticPodManifest#hash}
 * @param object with its status; its uid and revision are the node's own, and unknown to the API
 */
public record StaticPod(String file, String hash, StoredObject object) {
    public String uid() {
        return object.header().uid();
    }

    public ResourceKey key() {
        return object.key();
    }

    public boolean isTerminating() {
        return object.header().terminating();
    }

    public StaticPod with(StoredObject newer) {
        return new StaticPod(file, hash, newer);
    }
}
