package dev.troupe.multijvm.extremes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.multijvm.ClusterUnderTest;
import dev.troupe.multijvm.LoggedFaults;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/** Starts a cluster, sends it the objects of one seed after another, and fails with all findings. */
final class ExtremesRun {
    /** Pekko logs this as an error while the other nodes of a busy machine are still starting. */
    private static final String SLOW_START = "The ShardCoordinator was unable to update a distributed state";

    private final Findings findings = new Findings();
    private final Tally tally = new Tally();
    private final long began = System.nanoTime();
    private final Plan plan;

    /**
     * @param search how long further seeds are begun
     * @param restarts whether the cluster is restarted and restored after the last seed
     */
    record Plan(Predicate<ServedKind> kinds, long firstSeed, Duration search, boolean restarts) {}

    ExtremesRun(Plan plan) {
        this.plan = plan;
    }

    void requireNoFindings() throws IOException {
        try (ClusterUnderTest nodes = ExtremesCluster.startNodes()) {
            run(ExtremesCluster.prepare(nodes));
            for (String node : ExtremesCluster.NODE_NAMES) {
                LoggedFaults.in(nodes.directory().resolve(node).resolve("node.log"), 0).stream()
                        .filter(fault ->
                                !fault.lines().findFirst().orElseThrow().contains(SLOW_START))
                        .forEach(fault -> findings.add(node + " logged " + fault));
            }
            assertThat(findings.all()).as("from the seed " + plan.firstSeed()).isEmpty();
        }
    }

    private void run(ExtremesCluster cluster) throws IOException {
        Neighbour neighbour = new Neighbour(cluster);
        BaseObjects bases = new BaseObjects();
        List<ServedKind> served = ServedKind.discover(cluster.administrator());
        List<ServedKind> kinds = served.stream().filter(plan.kinds()).toList();
        Readers readers = new Readers(
                cluster, served.stream().filter(ServedKind::isStored).toList(), findings);
        List<Long> processIds = cluster.processIds();
        say("the cluster runs");

        Duration end = elapsed().plus(plan.search());
        boolean isLast = false;
        for (long seed = plan.firstSeed(); !isLast; seed++) {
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
            }
            if (isLast && plan.restarts()) {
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
