package dev.troupe.workload.statefulset.plan;

import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.object.ObjectHeader;
import dev.troupe.protocol.object.StoredObject;
import java.util.List;

/** The fields of a PersistentVolumeClaim that the controller needs. */
public record ClaimFacts(ResourceKey key, String uid, boolean terminating, List<ObjectHeader.Owner> owners) {

    public static ClaimFacts of(StoredObject object) {
        ObjectHeader header = object.header();
        return new ClaimFacts(object.key(), header.uid(), header.terminating(), header.owners());
    }

    boolean isOwnedBy(String owner) {
        return owners.stream().anyMatch(each -> each.uid().equals(owner));
    }

    boolean isControlledBy(String owner) {
        return owners.stream().anyMatch(each -> each.controller() && each.uid().equals(owner));
    }
}
