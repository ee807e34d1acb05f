package dev.troupe.benchmarks;

import dev.troupe.api.Json;
import dev.troupe.benchmarks.client.ApiClient;
import dev.troupe.benchmarks.cluster.BenchCluster;
import dev.troupe.benchmarks.measure.Load;
import java.io.IOException;
import java.time.Instant;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The speed of reading and verifying history: a fifth of the rows are creations, the rest changes. */
@Command(
        name = "replay",
        description =
                "Events a second of a history and of a verification, objects a second of a state, and how long a client waits"
                        + " for another point in time.")
final class ReplayBenchmark implements Callable<Integer> {
    private static final int CHANGES_AN_OBJECT = 4;
    private static final double NANOS_PER_SECOND = 1e9;
    private static final double MILLIS_PER_SECOND = 1000;

    /** The usual kinds at one moment. */
    private static final String STATE =
            "/troupe/replay?kind=Node,Pod,Deployment,StatefulSet,DaemonSet,Job,Service,Ingress&at=";

    @Mixin
    private BenchmarkOptions target = new BenchmarkOptions();

    @Option(names = "--rounds", defaultValue = "3", description = "The number of rounds.")
    private int rounds;

    @Override
    public Integer call() throws Exception {
        int count = target.count(4000);
        int callers = target.callers(16);
        try (BenchCluster cluster = target.open()) {
            ApiClient client = cluster.client();
            client.ensure("/api/v1/namespaces", Objects.namespace());
            write(client, count / 2, callers);
            Instant middle = Instant.now();
            write(client, count / 2, callers);
            for (int round = 1; round <= rounds; round++) {
                System.out.println("replay round=" + round + ' ' + round(client, middle));
            }
        }
        return 0;
    }

    private static void write(ApiClient client, int count, int callers) throws Exception {
        String prefix = Objects.prefix();
        Load.run(count, callers, i -> {
            client.create(Objects.MAPS, Objects.map(prefix + i));
            for (int change = 0; change < CHANGES_AN_OBJECT; change++) {
                client.patch(Objects.MAPS + '/' + prefix + i, "{\"data\":{\"change\":\"" + change + "\"}}");
            }
        });
    }

    private static String round(ApiClient client, Instant middle) throws IOException, InterruptedException {
        long begin = System.nanoTime();
        long events = client.get("/troupe/events").lines().count() - 1;
        long told = System.nanoTime();
        String verdict = client.get("/troupe/verify").lines().reduce("", (before, line) -> line);
        long proved = System.nanoTime();
        long objects = client.get("/troupe/replay").lines().count() - 1;
        long shown = System.nanoTime();
        client.get(STATE + middle);
        long jumped = System.nanoTime();
        long rows = Json.read(verdict).path("rows").asLong();
        if (!Json.read(verdict).path("differences").asText().equals("0")) {
            throw new IllegalStateException("the journal is not sound: " + verdict);
        }
        return String.format(
                Locale.ROOT,
                "events=%d story/s=%.0f verify/s=%.0f objects=%d state/s=%.0f jumpMillis=%.0f",
                events,
                events / seconds(begin, told),
                rows / seconds(told, proved),
                objects,
                objects / seconds(proved, shown),
                seconds(shown, jumped) * MILLIS_PER_SECOND);
    }

    private static double seconds(long from, long to) {
        return (to - from) / NANOS_PER_SECOND;
    }
}
