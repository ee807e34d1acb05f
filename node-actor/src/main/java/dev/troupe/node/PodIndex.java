package dev.troupe.node;

import dev.troupe.api.ResourceKey;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Finds the pod that uses a sandbox, container, ConfigMap or Secret. Confined to the agent, except {@link #isRead}. */
final class PodIndex {
    /** How many exits of containers that no worker has claimed yet are remembered. */
    private static final int MAX_STRAYS = 1000;

    private final Map<String, String> podOfId = new HashMap<>();
    private final Map<String, Set<String>> idsOfPod = new HashMap<>();
    private final Set<String> strays = new HashSet<>();
    private final Map<ResourceKey, Set<String>> readers = new ConcurrentHashMap<>();
    private final Map<String, Set<ResourceKey>> readBy = new HashMap<>();

    /** The pod whose container or sandbox has ended; empty if no worker has claimed it yet. */
    String podOfEnded(String id) {
        String uid = podOfId.get(id);
        if (uid == null && strays.size() < MAX_STRAYS) {
            strays.add(id);
        }
        return uid == null ? "" : uid;
    }

    /**
     * Records the sandboxes and containers of a pod.
     *
     * @return those that have ended before they were claimed
     */
    Set<String> claim(String uid, Set<String> ids) {
        drop(uid);
        idsOfPod.put(uid, Set.copyOf(ids));
        ids.forEach(id -> podOfId.put(id, uid));
        Set<String> ended = new HashSet<>(ids);
        ended.retainAll(strays);
        strays.removeAll(ended);
        return ended;
    }

    /** Everything has been listed, so missed exits will be found. */
    void forgetStrays() {
        strays.clear();
    }

    /** Records the {@link PodInputs} of a pod. */
    void reads(String uid, Set<ResourceKey> keys) {
        Set<ResourceKey> before = readBy.put(uid, keys);
        // References that stay must not leave the index even briefly: a change may come at any moment.
        keys.forEach(key ->
                readers.computeIfAbsent(key, k -> ConcurrentHashMap.newKeySet()).add(uid));
        if (before != null) {
            before.stream().filter(key -> !keys.contains(key)).forEach(key -> readsNoMore(uid, key));
        }
    }

    /** Whether any pod reads the object; safe for every thread. */
    boolean isRead(ResourceKey key) {
        return readers.containsKey(key);
    }

    /** The pods that read an object. */
    Set<String> readersOf(ResourceKey key) {
        return Set.copyOf(readers.getOrDefault(key, Set.of()));
    }

    void forget(String uid) {
        drop(uid);
        readsNothing(uid);
    }

    private void drop(String uid) {
        Set<String> ids = idsOfPod.remove(uid);
        if (ids != null) {
            ids.forEach(podOfId::remove);
        }
    }

    private void readsNothing(String uid) {
        Set<ResourceKey> keys = readBy.remove(uid);
        if (keys != null) {
            keys.forEach(key -> readsNoMore(uid, key));
        }
    }

    private void readsNoMore(String uid, ResourceKey key) {
        readers.computeIfPresent(key, (k, uids) -> {
            uids.remove(uid);
            return uids.isEmpty() ? null : uids;
        });
    }
}
