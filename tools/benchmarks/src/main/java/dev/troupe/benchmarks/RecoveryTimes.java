package dev.troupe.benchmarks;

import dev.troupe.benchmarks.client.ApiClient;
import dev.troupe.benchmarks.cluster.BenchCluster;
import dev.troupe.benchmarks.measure.Load;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** What a cluster needs to work again after all its JVMs were killed. */
final class RecoveryTimes {
    private static final int CONFLICT = 409;
    private static final int POLL_INTERVAL_MILLIS = 20;
    private static final double NANOS_PER_SECOND = 1e9;
    private static final Duration ANSWER = Duration.ofSeconds(10);

    private RecoveryTimes() {}

    /**
     * Kills all JVMs with SIGKILL and starts them again, and meanwhile sends requests that must work again.
     *
     * @param pods the paths of all pods
     */
    static String afterKill(BenchCluster cluster, List<String> pods, int callers) throws Exception {
        cluster.killNodes();
        ApiClient client = cluster.client().withTimeout(ANSWER);
        long begin = System.nanoTime();
        CompletableFuture<Long> written = CompletableFuture.supplyAsync(() -> awaitWrite(client));
        CompletableFuture<Long> awake = written.thenApply(first -> awaitPods(client, pods, callers));
        cluster.up();
        long ready = System.nanoTime();
        return String.format(
                Locale.ROOT,
                "ready.s=%.1f firstWrite.s=%.1f lastPodAwake.s=%.1f",
                (ready - begin) / NANOS_PER_SECOND,
                (written.join() - begin) / NANOS_PER_SECOND,
                (awake.join() - begin) / NANOS_PER_SECOND);
    }

    private static long awaitWrite(ApiClient client) {
        String name = Objects.prefix() + "after";
        while (true) {
            try {
                client.create(Objects.MAPS, Objects.map(name));
                return System.nanoTime();
            } catch (IOException notYet) {
                if (notYet instanceof ApiClient.Refused refused && refused.status() == CONFLICT) {
                    return System.nanoTime(); // an earlier attempt was written, but its answer came too late
                }
                pause();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    /** Only a running entity answers a read; each is read once, all soon after the first write. */
    private static long awaitPods(ApiClient client, List<String> pods, int callers) {
        try {
            List<Exception> failures =
                    Load.run(pods.size(), callers, i -> client.get(pods.get(i))).failures();
            if (!failures.isEmpty()) {
                throw new IllegalStateException("a pod did not answer", failures.getFirst());
            }
            return System.nanoTime();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void pause() {
        try {
            TimeUnit.MILLISECONDS.sleep(POLL_INTERVAL_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
