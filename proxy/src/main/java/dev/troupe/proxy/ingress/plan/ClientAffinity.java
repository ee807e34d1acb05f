package dev.troupe.proxy.ingress.plan;

import dev.troupe.httpproxy.Backend;
import dev.troupe.routes.ServiceBackendRef;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * {@code sessionAffinity: ClientIP}. A client's first pod follows from its address, so all nodes choose the same one. It
 * keeps this pod when others are added, for as long as it returns in time.
 */
public final class ClientAffinity {
    /** Beyond this, the client that has been away longest is forgotten. */
    private static final int MOST_CLIENTS = 1 << 16;

    private final LinkedHashMap<Client, Stay> stays = new LinkedHashMap<>();

    private record Client(ServiceBackendRef target, String address) {}

    private record Stay(Backend pod, long untilNanos) {}

    /**
     * Some of the pods, in the order in which to try them for this client.
     *
     * @param pods at least one
     */
    public List<Backend> choose(
            ServiceBackendRef target, ServiceTarget.Pods pods, String address, long nowNanos, int most) {
        Client client = new Client(target, address);
        List<Backend> all = pods.all();
        Backend former = former(client, nowNanos);
        int first = former == null ? -1 : all.indexOf(former);
        if (first < 0) {
            first = byHash(address, all);
        }
        remember(client, new Stay(all.get(first), nowNanos + pods.affinity().toNanos()));
        return BackendTable.choose(all, first, most);
    }

    private synchronized @Nullable Backend former(Client client, long nowNanos) {
        Stay stay = stays.get(client);
        return stay == null || nowNanos - stay.untilNanos() > 0 ? null : stay.pod();
    }

    private synchronized void remember(Client client, Stay stay) {
        stays.putLast(client, stay);
        if (stays.size() > MOST_CLIENTS) {
            stays.pollFirstEntry();
        }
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
