package dev.troupe.multijvm.failure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consistency.ChaosReport;
import dev.troupe.consistency.ChaosRun;
import dev.troupe.multijvm.OwnCluster;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** During all faults of a cluster of three nodes, its clients see only valid results. */
@OwnCluster
@Tag("long")
@Isolated("a node that starves is removed from its cluster, as if it had failed")
class ITChaos {
    private static final Duration TIME = Duration.ofSeconds(Integer.getInteger("troupe.chaos.seconds", 60));

    private final long seed = Long.getLong("troupe.random.seed", 1);

    /** Every wait inside has its own timeout. */
    @Test
    @Timeout(value = 2, unit = TimeUnit.HOURS)
    void clientsSeeOneClusterThatForgetsNothing() throws Exception {
        ChaosReport report = ChaosRun.run(new ChaosRun.Settings(3, TIME, seed, false), System.out::println);
        System.out.println("ITChaos: " + report.line());
        assertThat(report.violations()).as("seed %d", seed).isEmpty();
        assertThat(report.faultCount()).isPositive();
        assertThat(report.certain()).isPositive();
        assertThat(report.uncertain()).as("operations that faults disturbed").isPositive();
        assertThat(report.events()).isPositive();
        assertThat(report.resumed()).isPositive();
        assertThat(report.indexes()).as("indexes of Jobs").isPositive();
        assertThat(report.lives()).as("pods of StatefulSets").isPositive();
        assertThat(report.reused()).as("names that were used again").isPositive();
    }
}
