package dev.troupe.multijvm.extremes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.multijvm.ClusterUnderTest;
import dev.troupe.multijvm.LoggedFaults;
import dev.troupe.multijvm.OwnCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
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

    /** Pekko logs this as an error while the other nodes of a busy machine are still starting. */
    private static final String SLOW_START = "The ShardCoordinator was unable to update a distributed state";

    private final Findings findings = new Findings();
    private final Tally tally = new Tally();
    private final long began = System.nanoTime();

    @Test
    @Timeout(value = 1, unit = TimeUnit.DAYS) // depends on the requested minutes; each step has a limit
    void whatIsAcceptedCanBeReadByAll() throws IOException {
        try (ClusterUnderTest nodes = ExtremesCluster.startNodes()) {
            run(ExtremesCluster.prepare(nodes));
            for (String node : ExtremesCluster.NODE_NAMES) {
                LoggedFaults.in(nodes.directory().resolve(node).resolve("node.log"), 0).stream()
                        .filter(fault ->
                                !fault.lines().findFirst().orElseThrow().contains(SLOW_START))
                        .forEach(fault -> findings.add(node + " logged " + fault));
            }
            assertThat(findings.all()).as("from the seed " + FIRST_SEED).isEmpty();
        }
    }

    private void run(ExtremesCluster cluster) throws IOException {
        Neighbour neighbour = new Neighbour(cluster);
        BaseObjects bases = new BaseObjects();
        List<ServedKind> served = ServedKind.discover(cluster.administrator());
        List<ServedKind> kinds = served.stream()
                .filter(kind -> ONLY_KIND.isEmpty() || kind.toString().equals(ONLY_KIND))
                .toList();
        Readers readers = new Readers(
                cluster, served.stream().filter(ServedKind::isStored).toList(), findings);
        List<Long> processIds = cluster.processIds();
        say("the cluster runs");

        Duration end = elapsed().plus(SEARCH);
        boolean isLast = false;
        for (long seed = FIRST_SEED; !isLast; seed++) {
            Round round = new Round(cluster, seed);
            round.send(kinds, bases, tally, findings);
            say("sent the seed " + seed + "; in all " + tally);
            assertThat(cluster.processIds())
                    .as("the nodes' processes after the seed " + seed)
                    .isEqualTo(processIds);
            readers.readLive(round);
            findings.check("the neighbour of " + round.namespace(), neighbour::rollOut);
            say("read its objects");
            isLast = elapsed().compareTo(end) >= 0;
            if (isLast) {
                readers.readHistory(round);
                say("read the history");
                assertThat(cluster.processIds()).as("the nodes' processes").isEqualTo(processIds);
                readers.restartAndRestore(round, neighbour);
                say("restarted and restored");
            }
            findings.check("the deletion of " + round.namespace(), () -> round.remove(served));
            say("deleted them");
        }
        findings.check("the generator", () -> tally.requireEnough(kinds));
    }

    private Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - began);
    }

    private void say(String progress) {
        System.out.printf("%4d s: %s%n", elapsed().toSeconds(), progress);
    }
}
