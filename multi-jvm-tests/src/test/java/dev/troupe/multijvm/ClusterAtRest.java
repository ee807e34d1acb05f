package dev.troupe.multijvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.troupe.apicommands.access.LocalNodeStatus;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.assertj.core.api.Assertions;

/** The last check of each cluster: no loop goes on writing, and none had to be slowed. */
final class ClusterAtRest {
    /** For the Leases, and for a pod that keeps crashing. */
    private static final int MAX_WRITES_A_SECOND = 2;

    private ClusterAtRest() {}

    static void check(ClusterUnderTest cluster, List<LocalNodeStatus> nodes) {
        for (LocalNodeStatus node : nodes) {
            Path log = cluster.directory().resolve(node.name()).resolve("node.log");
            if (Files.exists(log)) {
                assertThat(Assertions.linesOf(log, StandardCharsets.ISO_8859_1).stream()
                                .filter(line -> line.contains("write-loop:")))
                        .isEmpty();
            }
        }
        AtomicLong last = new AtomicLong(revision(cluster));
        if (last.get() > 0) {
            await("the cluster's writes end")
                    .pollDelay(Duration.ofSeconds(1))
                    .pollInterval(Duration.ofSeconds(1))
                    .atMost(Duration.ofMinutes(2))
                    .until(() -> {
                        long now = revision(cluster);
                        return now - last.getAndSet(now) <= MAX_WRITES_A_SECOND;
                    });
        }
    }

    /** Zero for a cluster that its test has left without an API. */
    private static long revision(ClusterUnderTest cluster) {
        try {
            return Api.of(cluster.kubeconfig(), Duration.ofSeconds(5))
                    .get("/api/v1/namespaces?limit=1")
                    .json()
                    .at("/metadata/resourceVersion")
                    .asLong();
        } catch (RuntimeException e) {
            System.err.println("cannot see whether the cluster rests: " + e);
            return 0;
        }
    }
}
