package dev.troupe.benchmarks.operations;

import dev.troupe.api.Failures;
import dev.troupe.benchmarks.measure.Waiting;
import java.io.PrintStream;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/** Runs the clients of the site and the database, and logs each of their failures. */
final class UserTraffic implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofMillis(100);

    /** Platform threads inherit the network namespace of the thread that starts them. */
    private final ExecutorService threads =
            Executors.newCachedThreadPool(Thread.ofPlatform().daemon().factory());

    private final List<ClientTally> tallies = new ArrayList<>();
    private final PrintStream log;
    private final @Nullable CommitRecorder database;
    private long restMillis;

    private interface Attempt {
        void make(ClientTally tally) throws Exception;
    }

    UserTraffic(SiteVisitor visitor, @Nullable CommitRecorder database, PrintStream log) {
        this.log = log;
        this.database = database;
        // New visitors do not wait for each other, so a request that hangs does not prolong the outage.
        Runnable visit = client("new connections", _ -> visitor.getOnNewConnection());
        repeat(() -> threads.execute(visit));
        repeat(client("kept alive", _ -> visitor.getOnKeptConnection()));
        repeat(client("download", tally -> visitor.download(tally::progressed)));
        repeat(client("WebSocket", _ -> visitor.echo()));
        if (database != null) {
            repeat(client("commits", _ -> database.commit()));
        }
    }

    private Runnable client(String name, Attempt attempt) {
        ClientTally tally = new ClientTally(System::nanoTime);
        tallies.add(tally);
        return () -> {
            long began = System.nanoTime();
            try {
                attempt.make(tally);
                tally.succeeded();
            } catch (Throwable e) { // the failures of Vert.x need not be exceptions
                if (!threads.isShutdown()) {
                    tally.failed();
                    log.printf("%s %s: failed after %.1f s: %s%n", Instant.now(), name, Waiting.secondsSince(began), e);
                }
            }
        };
    }

    private void repeat(Runnable task) {
        threads.execute(() -> {
            try {
                while (!threads.isShutdown()) {
                    task.run();
                    Thread.sleep(PAUSE);
                }
            } catch (InterruptedException closed) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /** Waits for running requests and a success of each client, so that late failures count for their step. */
    void awaitSuccess() throws InterruptedException {
        long settled = System.nanoTime()
                + Duration.ofMillis(SiteVisitor.TIMEOUT_MILLIS).toNanos();
        OperatedCluster.await(
                "all clients succeed", () -> tallies.stream().allMatch(tally -> tally.worksSince(settled)));
    }

    void reset() {
        tallies.forEach(ClientTally::take);
        if (database != null) {
            database.takeLongestMillis();
        }
    }

    /** The clients' cells of the table, for the time since the last reset. */
    List<String> take(boolean atRest) {
        List<String> cells = new ArrayList<>();
        tallies.forEach(tally -> cells.add(tally.take()));
        if (database == null) {
            cells.addAll(List.of("-", "-", "-"));
            return cells;
        }
        long longest = database.takeLongestMillis();
        restMillis = atRest ? longest : restMillis;
        cells.add(longest + " ms (" + restMillis + " ms)");
        try {
            cells.add(Integer.toString(database.takeLost()));
        } catch (SQLException e) {
            log.println(Instant.now() + " cannot count lost commits: " + Failures.text(e));
            cells.add("?");
        }
        return cells;
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
