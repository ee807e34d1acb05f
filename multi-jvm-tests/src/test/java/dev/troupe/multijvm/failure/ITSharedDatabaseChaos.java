package dev.troupe.multijvm.failure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consistencytests.fault.ChaosCluster;
import dev.troupe.multijvm.OwnCluster;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** As {@link ITChaos}, with nodes that share a database. */
@OwnCluster
@Tag("long")
@Isolated("a node that starves is removed from its cluster, as if it had failed")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class ITSharedDatabaseChaos {
    @Test
    void clientsSeeOneClusterThatForgetsNothing() throws Exception {
        try (ChaosCluster cluster = ChaosCluster.start(3, true)) {
            assertThat(ITChaos.survivesEachKind(cluster).faults()).hasSize(10);
        }
    }
}
