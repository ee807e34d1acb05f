package dev.troupe.proxy.ingress.plan;

import dev.troupe.httpproxy.Backend;
import dev.troupe.routes.ServiceBackendRef;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * {@code sessionAffinity: ClientIP}. A client's first pod follows from its address, so all nodes choose the same one. It
 * keeps this pod when others are added, for as long as it returns in time.
 */
public final class ClientAffinity {
    private static final int CLIENT_BYTES = 160;

    private final FairCache<String, Stay> stays =
            new FairCache<>(Runtime.getRuntime().maxMemory() / 32, _ -> CLIENT_BYTES);

    private record Stay(Backend pod, long untilNanos) {}

    /**
     * Some of the pods, in the order in which to try them for this client.
     *
     * @param pods at least one
     */
    public List<Backend> choose(
            ServiceBackendRef target, ServiceTarget.Pods pods, String address, long nowNanos, int limit) {
        List<Backend> all = pods.all();
        Stay stay = stays.get(target, address);
        int first = stay == null || nowNanos - stay.untilNanos() > 0 ? -1 : all.indexOf(stay.pod());
        if (first < 0) {
            first = byHash(address, all);
        }
        stays.put(
                target,
                address,
                new Stay(all.get(first), nowNanos + pods.affinity().toNanos()));
        return BackendTable.choose(all, first, limit);
    }

    /** The index of the pod for a key. Rendezvous hashing: when a pod goes, only its own keys move. */
    public static int byHash(String key, List<Backend> pods) {
        return pods.indexOf(Collections.max(pods, Comparator.comparingLong(pod -> weight(key, pod))));
    }

    /** What stands for a pod in a cookie, the same on all nodes. */
    public static String name(Backend pod) {
        return Long.toHexString(
                new SplittableRandom(((long) pod.host().hashCode() << Integer.SIZE) + pod.port()).nextLong());
    }

    /** The index of the pod with this {@link #name}; negative if there is none. */
    public static int byName(@Nullable String name, List<Backend> pods) {
        for (int i = 0; name != null && i < pods.size(); i++) {
            if (name.equals(name(pods.get(i)))) {
                return i;
            }
        }
        return -1;
    }

    private static long weight(String key, Backend pod) {
        long seed = ((long) key.hashCode() << Integer.SIZE) + pod.host().hashCode() * 31L + pod.port();
        return new SplittableRandom(seed).nextLong();
    }
}
