package dev.troupe.workload.plan;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.select.LabelSelector;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;

/** Owner references: the controller of an object, and the patches that adopt and release an object. */
public final class Owners {
    private Owners() {}

    /** The objects of a resource that an owner controls, and the orphans that it may adopt. */
    public static FeedFilter claimable(String resource, StoredObject owner, LabelSelector selector) {
        return FeedFilter.of(resource)
                .inNamespace(owner.key().namespace())
                .ofControllerOrNone(owner.header().uid())
                .matching(object -> !object.header().controllerUid().isEmpty()
                        || selector.matches(object.header().labels()));
    }

    /** The reference by which {@code owner} controls another object. */
    public static ObjectNode controllerReference(String apiVersion, String kind, StoredObject owner) {
        return Json.object()
                .put("apiVersion", apiVersion)
                .put("kind", kind)
                .put("name", owner.key().name())
                .put("uid", owner.header().uid())
                .put("controller", true)
                .put("blockOwnerDeletion", true);
    }

    /** A strategic merge patch that adds the reference; refused if the object's uid has changed. */
    public static ObjectNode adoption(ObjectNode reference, String dependentUid) {
        ObjectNode patch = Json.object();
        ObjectNode metadata = patch.putObject("metadata").put("uid", dependentUid);
        metadata.putArray("ownerReferences").add(reference);
        return patch;
    }

    /** A strategic merge patch that removes the owner's reference. */
    public static ObjectNode release(String ownerUid, String dependentUid) {
        ObjectNode patch = Json.object();
        ObjectNode metadata = patch.putObject("metadata").put("uid", dependentUid);
        metadata.putArray("ownerReferences").addObject().put("$patch", "delete").put("uid", ownerUid);
        return patch;
    }
}
