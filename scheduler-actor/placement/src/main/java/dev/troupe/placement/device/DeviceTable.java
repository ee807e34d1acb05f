package dev.troupe.placement.device;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.select.TaintRule;
import dev.troupe.placement.PodInfo;
import dev.troupe.placement.ScalarResourceIndex;
import dev.troupe.protocol.object.StoredObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The devices, classes, taint rules and claims of the cluster. Devices count as used by the allocations in the feed, and by <em>holds</em>:
 * allocations that the scheduler has decided and the feed has not shown yet. For one thread.
 */
public final class DeviceTable {
    /** The resources that it needs. */
    public static final List<String> RESOURCES = List.of(
            Resources.DEVICE_CLASSES,
            Resources.DEVICE_TAINT_RULES,
            Resources.RESOURCE_SLICES,
            Resources.RESOURCE_CLAIMS);

    private final Pools pools = new Pools();
    private final GrantTotals usage = new GrantTotals();
    private final Map<String, DeviceClass> classes = new HashMap<>();
    private final Map<String, String> classOfResource = new HashMap<>();
    private final Map<String, TaintRule> rules = new HashMap<>();
    private final Map<ResourceKey, DeviceClaim> claims = new HashMap<>();
    private final Map<String, Map<ResourceKey, DeviceClaim>> extendedClaims = new HashMap<>();
    private final Map<ResourceKey, Hold> holds = new HashMap<>();
    private @Nullable DeviceAttempt attempt;
    private long claimsRevision;

    private record Hold(ClaimPlacement.Entry entry, List<Grant> grants) {}

    /** Adds or changes an object; returns whether other pods' claims may now get devices. */
    public boolean put(StoredObject object) {
        attempt = null;
        switch (object.key().resource()) {
            case Resources.RESOURCE_SLICES -> pools.put(object);
            case Resources.DEVICE_TAINT_RULES -> {
                TaintRule rule = TaintRule.of(object.view());
                TaintRule before = rules.put(object.key().name(), rule);
                return before != null && !before.equals(rule);
            }
            case Resources.DEVICE_CLASSES -> {
                classes.put(object.key().name(), DeviceClass.of(object));
                indexClasses();
            }
            default -> {
                return replace(object, new DeviceClaim(object));
            }
        }
        return true;
    }

    /** As {@link #put}, for a deleted object. */
    public boolean remove(StoredObject object) {
        attempt = null;
        switch (object.key().resource()) {
            case Resources.RESOURCE_SLICES -> pools.remove(object.key().name());
            case Resources.DEVICE_TAINT_RULES -> rules.remove(object.key().name());
            case Resources.DEVICE_CLASSES -> {
                classes.remove(object.key().name());
                indexClasses();
            }
            default -> {
                return replace(object, null);
            }
        }
        return true;
    }

    private void indexClasses() {
        classOfResource.clear();
        classes.values().stream().sorted(DeviceClass.PRECEDENCE).forEach(type -> {
            classOfResource.putIfAbsent(DeviceClass.IMPLICIT_RESOURCE + type.name(), type.name());
            classOfResource.putIfAbsent(type.extendedResource(), type.name());
        });
    }

    private boolean replace(StoredObject object, @Nullable DeviceClaim next) {
        ResourceKey key = object.key();
        claimsRevision = Math.max(claimsRevision, object.revision());
        List<Grant> freed = new ArrayList<>();
        DeviceClaim before = claims.remove(key);
        if (before != null) {
            before.grants().forEach(usage::remove);
            freed.addAll(before.grants());
            extendedClaims.computeIfPresent(
                    before.extendedFor(), (pod, own) -> own.remove(key) != null && own.isEmpty() ? null : own);
        }
        // The write of a hold has a precondition, so after either of these it has happened or never will.
        Hold hold = next == null || next.isAllocated() ? holds.remove(key) : null;
        if (hold != null) {
            hold.grants().forEach(usage::remove);
            freed.addAll(hold.grants());
        }
        if (next != null) {
            claims.put(key, next);
            next.grants().forEach(usage::add);
            freed.removeAll(next.grants());
            if (!next.extendedFor().isEmpty()) {
                extendedClaims
                        .computeIfAbsent(next.extendedFor(), missing -> new HashMap<>())
                        .put(key, next);
            }
        }
        return !freed.isEmpty();
    }

    /** Counts a new allocation until the feed shows the claim allocated or deleted, or until {@link #drop}. */
    public void hold(ClaimPlacement.Entry entry) {
        JsonNode allocation = entry.allocation();
        if (allocation != null) {
            attempt = null;
            Hold hold = new Hold(entry, Grant.in(allocation));
            hold.grants().forEach(usage::add);
            Hold before = holds.put(entry.claim().key(), hold);
            if (before != null) {
                before.grants().forEach(usage::remove);
            }
        }
    }

    /** Ends the hold of this entry, and no later one of the same claim. Returns whether it still existed. */
    public boolean drop(ClaimPlacement.Entry entry) {
        Hold hold = holds.get(entry.claim().key());
        if (hold == null || !hold.entry().equals(entry)) {
            return false;
        }
        attempt = null;
        holds.remove(entry.claim().key());
        hold.grants().forEach(usage::remove);
        return true;
    }

    /** Whether the pod needs claims, or may get an extended resource from a class. Allocates nothing. */
    public boolean concerns(PodInfo pod, ScalarResourceIndex scalarNames) {
        for (int scalar : pod.requests().scalars()) {
            if (classOfResource.containsKey(scalarNames.name(scalar)) || extendedClaims.containsKey(pod.uid())) {
                return true;
            }
        }
        return !pod.deviceClaims().isEmpty();
    }

    /** Begins an attempt with the nodes as they are now. */
    public DeviceAttempt begin(PodInfo pod) {
        attempt = new DeviceAttempt(this, pod);
        return attempt;
    }

    /** The attempt for this pod that is under way, or a new one. */
    @SuppressWarnings("ReferenceEquality") // another version of the pod has another attempt
    public DeviceAttempt attempt(PodInfo pod) {
        return attempt != null && attempt.pod() == pod ? attempt : begin(pod);
    }

    /** The name of the class that serves an extended resource; null for none. */
    public @Nullable String classFor(String resource) {
        return classOfResource.get(resource);
    }

    public @Nullable DeviceClaim claim(ResourceKey key) {
        return claims.get(key);
    }

    /** All changes of claims up to this revision are in the table. */
    public long claimsRevision() {
        return claimsRevision;
    }

    /** Whether this claim lets the pod be bound to the node. */
    public ClaimReadiness readiness(
            ResourceKey key, String podUid, String node, Map<String, String> labels, Instant now) {
        DeviceClaim claim = claims.get(key);
        String name = "claim " + key.namespace() + '/' + key.name();
        if (claim == null || claim.object().header().terminating()) {
            return new ClaimReadiness.Lost(name + " got deleted in the meantime");
        }
        if (!claim.isAllocated() || !claim.isReservedFor(podUid)) {
            return new ClaimReadiness.Lost(name + " got deallocated elsewhere in the meantime");
        }
        if (!claim.scope().contains(node, labels)) {
            return new ClaimReadiness.Lost(name + " got allocated elsewhere in the meantime");
        }
        for (Grant grant : claim.grants()) {
            DeviceId id = grant.device();
            if (usage.isOvercommitted(id, pools.find(id.pool(), node))) {
                return new ClaimReadiness.Unusable(
                        name + ": device " + id.pool() + '/' + id.name() + " is allocated to other claims");
            }
        }
        return ClaimReadiness.ofConditions(claim, now);
    }

    /** A claim that an earlier attempt has made for the pod's extended resources; null for none. */
    @Nullable
    DeviceClaim extendedClaim(String podUid) {
        Map<ResourceKey, DeviceClaim> own = extendedClaims.get(podUid);
        return own == null ? null : own.values().iterator().next();
    }

    /** The claim that an earlier attempt is still writing for the pod's extended resources; null for none. */
    @Nullable
    ResourceKey heldExtendedClaim(String podUid) {
        return holds.values().stream()
                .map(hold -> hold.entry().claim())
                .filter(claim -> claim.extendedFor().equals(podUid))
                .map(DeviceClaim::key)
                .findAny()
                .orElse(null);
    }

    boolean isHeld(ResourceKey claim) {
        return holds.containsKey(claim);
    }

    boolean hasClass(String name) {
        return classes.containsKey(name);
    }

    DeviceClass deviceClass(String name) {
        return Objects.requireNonNull(classes.get(name), name);
    }

    Collection<TaintRule> rules() {
        return rules.values();
    }

    Pools pools() {
        return pools;
    }

    GrantTotals usage() {
        return usage;
    }
}
