package dev.troupe.plan.copy;

import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.object.StoredObject;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A copy that has settled.
 *
 * @param refusals for each object whose controller is still refused, the last refusal
 * @param waiting for each pod that cannot start, what it lacks
 * @param lostNodes the nodes that the plan has lost
 */
public record CopyState(
        Map<ResourceKey, StoredObject> objects,
        Map<ResourceKey, String> refusals,
        Map<ResourceKey, String> waiting,
        Set<String> lostNodes) {

    /** The objects of a resource, in the order of their keys. */
    public List<StoredObject> of(String resource) {
        return objects.values().stream()
                .filter(object -> object.key().resource().equals(resource))
                .toList();
    }
}
