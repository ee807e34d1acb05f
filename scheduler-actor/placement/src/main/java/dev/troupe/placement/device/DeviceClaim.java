package dev.troupe.placement.device;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.object.ObjectHeader;
import dev.troupe.protocol.object.StoredObject;
import java.util.List;

/** A ResourceClaim. */
public final class DeviceClaim {
    /** Marks a claim that the scheduler has made for a pod's extended resources. */
    static final String EXTENDED = "resource.kubernetes.io/extended-resource-claim";

    private static final int MAX_CONSUMERS = 256;

    private final StoredObject object;
    private final boolean allocated;
    private final List<Grant> grants;
    private final List<String> consumers;
    private final String extendedFor;

    public DeviceClaim(StoredObject object) {
        JsonNode status = object.view().path("status");
        this.object = object;
        this.allocated = status.has("allocation");
        this.grants = Grant.in(status.path("allocation"));
        this.consumers = status.path("reservedFor")
                .valueStream()
                .map(each -> Json.text(each, "uid"))
                .toList();
        this.extendedFor = object.metadata().annotation(EXTENDED).equals("true") ? controller() : "";
    }

    public StoredObject object() {
        return object;
    }

    public ResourceKey key() {
        return object.key();
    }

    public boolean isAllocated() {
        return allocated;
    }

    public boolean isReservedFor(String podUid) {
        return consumers.contains(podUid);
    }

    /** Whether anything but this pod has reserved it. */
    public boolean hasOtherConsumers(String podUid) {
        return consumers.stream().anyMatch(uid -> !uid.equals(podUid));
    }

    /** The uid of the pod for whose extended resources it was made; empty for other claims. */
    public String extendedFor() {
        return extendedFor;
    }

    boolean hasRoomFor(String podUid) {
        return consumers.size() < MAX_CONSUMERS || isReservedFor(podUid);
    }

    /** The uid of its controlling owner; empty for none. */
    String controller() {
        return object.header().owners().stream()
                .filter(ObjectHeader.Owner::controller)
                .map(ObjectHeader.Owner::uid)
                .findFirst()
                .orElse("");
    }

    List<Grant> grants() {
        return grants;
    }

    /** Its {@code spec.devices}. */
    JsonNode wishes() {
        return object.view().path("spec").path("devices");
    }

    JsonNode allocation() {
        return object.view().path("status").path("allocation");
    }

    NodeScope scope() {
        return NodeScope.of(allocation(), "");
    }

    /** {@code NAMESPACE/NAME}. */
    @Override
    public String toString() {
        return key().namespace() + '/' + key().name();
    }
}
