package dev.troupe.storage.binder;

import dev.troupe.api.ResourceKey;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Which pods use which PersistentVolumeClaims. For one thread. */
final class PodsOfClaims {
    private final Map<ResourceKey, Set<ResourceKey>> claimsOfPods = new HashMap<>();
    private final Map<ResourceKey, Set<ResourceKey>> podsOfClaims = new HashMap<>();

    /**
     * Sets the claims that a pod uses.
     *
     * @param turned takes each claim that has got its first user, or has lost its last one
     */
    void put(ResourceKey pod, Set<ResourceKey> claims, Consumer<ResourceKey> turned) {
        Set<ResourceKey> before = claimsOfPods.getOrDefault(pod, Set.of());
        for (ResourceKey claim : before) {
            Set<ResourceKey> pods = podsOfClaims.get(claim);
            if (!claims.contains(claim) && pods != null && pods.remove(pod) && pods.isEmpty()) {
                podsOfClaims.remove(claim);
                turned.accept(claim);
            }
        }
        for (ResourceKey claim : claims) {
            boolean isFirst = !isUsed(claim);
            podsOfClaims.computeIfAbsent(claim, _ -> new HashSet<>()).add(pod);
            if (isFirst) {
                turned.accept(claim);
            }
        }
        if (claims.isEmpty()) {
            claimsOfPods.remove(pod);
        } else {
            claimsOfPods.put(pod, claims);
        }
    }

    boolean isUsed(ResourceKey claim) {
        return podsOfClaims.containsKey(claim);
    }
}
