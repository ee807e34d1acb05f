package dev.troupe.multijvm.failure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.troupe.consistencytests.ChaosReport;
import dev.troupe.consistencytests.ChaosRun;
import dev.troupe.consistencytests.fault.ChaosCluster;
import dev.troupe.multijvm.Api;
import dev.troupe.multijvm.ClusterExtension;
import dev.troupe.multijvm.OwnCluster;
import dev.troupe.multijvm.SeveralNodes;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;

/** During all faults of a cluster of three nodes, its clients see only valid results. */
@OwnCluster(OwnCluster.Shape.THREE_CONTROL_NODES)
@Order(1)
@ExtendWith(ClusterExtension.class)
@Tag("long")
@Isolated("a node that starves is removed from its cluster, as if it had failed")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class ITChaos {
    @Test
    void clientsSeeOneClusterThatForgetsNothing(ChaosCluster cluster) throws Exception {
        assertThat(survivesEachKind(cluster).faults()).hasSize(12);
    }

    /** The deletion of the clients' objects would slow the next class down. */
    @AfterAll
    static void awaitCleanUp(Api api) {
        await().atMost(Duration.ofMinutes(5))
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> !SeveralNodes.read(api, "/api/v1/namespaces")
                        .findValuesAsText("phase")
                        .contains("Terminating"));
    }

    static ChaosReport survivesEachKind(ChaosCluster cluster) throws Exception {
        long seed = Long.getLong("troupe.random.seed", 1);
        ChaosReport report = ChaosRun.run(cluster, null, seed, System.out::println);
        System.out.println("ITChaos: " + report.line());
        assertThat(report.violations()).as("seed %d", seed).isEmpty();
        assertThat(report.certain()).isPositive();
        assertThat(report.uncertain()).as("operations that faults disturbed").isPositive();
        assertThat(report.events()).isPositive();
        assertThat(report.resumed()).isPositive();
        assertThat(report.indexes()).as("indexes of Jobs").isPositive();
        assertThat(report.lives()).as("pods of StatefulSets").isPositive();
        assertThat(report.reused()).as("names that were used again").isPositive();
        return report;
    }
}
