package dev.troupe.multijvm.extremes;

import dev.troupe.multijvm.OwnCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * No accepted object stops a cluster, and all who come later can read it. {@code -Dtroupe.extremes.minutes} tries new seeds for that long. A
 * finding names the options that repeat it.
 */
@OwnCluster
@Isolated("a node that starves is removed from its cluster, as if it had failed")
class ITExtremeObjects {
    private static final Duration SEARCH = Duration.ofMinutes(Long.getLong("troupe.extremes.minutes", 0));
    private static final long FIRST_SEED =
            Long.getLong("troupe.random.seed", SEARCH.isZero() ? 1 : new Random().nextInt(Integer.MAX_VALUE));
    private static final String ONLY_KIND = System.getProperty("troupe.extremes.kind", "");

    @Test
    @Timeout(value = 1, unit = TimeUnit.DAYS) // depends on the requested minutes; each step has a limit
    void whatIsAcceptedCanBeReadByAll() throws IOException {
        Predicate<ServedKind> kinds =
                kind -> ONLY_KIND.isEmpty() || kind.toString().equals(ONLY_KIND);

        new ExtremesRun(new ExtremesRun.Plan(kinds, FIRST_SEED, SEARCH, /* restarts= */ true)).requireNoFindings();
    }
}
