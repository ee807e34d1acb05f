package dev.troupe.workload.plan;

import dev.troupe.protocol.object.StoredObject;
import java.util.stream.Stream;

/**
 * Limits the pending pods of one workload. Control nodes keep all pods in memory, so a workload with billions of replicas
 * would fill their heaps with pods that no node takes. It creates more as soon as some have started.
 */
public final class PendingPodLimit {
    private static final long BYTES_PER_WORKLOAD = Runtime.getRuntime().maxMemory() / 8;

    /** What a pod takes besides its template: its metadata, its status, its events and the entries of controllers. */
    private static final int BYTES_PER_POD = 32 << 10;

    private PendingPodLimit() {}

    /** Returns how many more pods the workload may create now. */
    public static int room(StoredObject workload, Stream<PodSummary> pods) {
        long limit = BYTES_PER_WORKLOAD / (BYTES_PER_POD + workload.body().length);
        long pending = pods.filter(pod -> pod.phase().equals("Pending") && !pod.terminating())
                .count();
        return Math.clamp(Math.max(1, limit) - pending, 0, Integer.MAX_VALUE);
    }
}
