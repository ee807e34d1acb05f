package dev.troupe.multijvm.extremes;

import dev.troupe.multijvm.OwnCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** The part of {@link ITExtremeObjects} that fits into the default tests: one seed, and the kinds of a usual application. */
@OwnCluster
@Isolated("a node that starves is removed from its cluster, as if it had failed")
class ITExtremeApplication {
    private static final Set<String> KINDS = Set.of("Deployment", "Pod", "ConfigMap", "Service", "Ingress", "FreeForm");

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void whatIsAcceptedCanBeReadByAll() throws IOException {
        Predicate<ServedKind> kinds = kind -> KINDS.contains(kind.kind());

        new ExtremesRun(new ExtremesRun.Plan(kinds, 1, Duration.ZERO, /* restarts= */ false)).requireNoFindings();
    }
}
