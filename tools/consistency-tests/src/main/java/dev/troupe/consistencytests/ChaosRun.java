package dev.troupe.consistencytests;

import dev.troupe.consistencytests.fault.ChaosCluster;
import dev.troupe.consistencytests.fault.Faults;
import java.io.IOException;
import java.time.Duration;
import java.util.Random;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Simulates failures in a cluster, round after round, while clients work, and checks what they saw. */
public final class ChaosRun {
    private ChaosRun() {}

    /**
     * The settings of a run.
     *
     * @param nodes how many, all of them control nodes; at least three, so that a majority survives the loss of one
     * @param duration after which no further fault begins; null for one fault of each kind
     * @param seed the seed of all random choices; the timing of threads and of the network still varies
     * @param sharedDatabase whether the nodes share one database, as with an external one, and do not replicate the journal
     */
    public record Settings(int nodes, @Nullable Duration duration, long seed, boolean sharedDatabase) {
        private static final int FEWEST_NODES = 3;

        public Settings {
            if (nodes < FEWEST_NODES) {
                throw new IllegalArgumentException("chaos needs three nodes, not " + nodes);
            }
        }
    }

    /**
     * Runs, on its own isolated cluster, until the time is over or a rule is violated. In the latter case it prints the
     * directory with the nodes' logs and the history.
     *
     * @param say receives progress messages, a line each
     * @throws IOException if no cluster can be created
     */
    public static ChaosReport run(Settings settings, Consumer<String> say) throws IOException, InterruptedException {
        try (ChaosCluster cluster = ChaosCluster.start(settings.nodes(), settings.sharedDatabase())) {
            return run(cluster, settings.duration(), settings.seed(), say);
        }
    }

    /** The same on a cluster that runs. */
    public static ChaosReport run(ChaosCluster cluster, @Nullable Duration duration, long seed, Consumer<String> say)
            throws IOException, InterruptedException {
        say.accept("chaos: seed " + seed);
        Random random = new Random(seed);
        Faults faults = new Faults(cluster, random, duration);
        ChaosReport report = ChaosReport.NOTHING;
        for (int number = 1; report.violations().isEmpty() && !faults.areOver(); number++) {
            ChaosRound round = new ChaosRound(cluster, number, random.nextLong(), say);
            ChaosReport more = round.run(faults);
            say.accept("round " + number + ": " + more.line());
            report = report.plus(more);
            if (!more.violations().isEmpty()) {
                more.violations().forEach(violation -> say.accept("VIOLATION " + violation));
                say.accept("logs and history: " + Evidence.save(cluster, round.history()));
            }
        }
        return report;
    }
}
