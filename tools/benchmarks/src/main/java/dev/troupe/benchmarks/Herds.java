package dev.troupe.benchmarks;

import static dev.troupe.benchmarks.ScaleBenchmark.print;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.apicommands.access.LocalNodeStatus;
import dev.troupe.benchmarks.client.ApiClient;
import dev.troupe.benchmarks.client.Watch;
import dev.troupe.benchmarks.cluster.BenchCluster;
import dev.troupe.benchmarks.fleet.Fleet;
import dev.troupe.benchmarks.measure.Bystander;
import dev.troupe.benchmarks.measure.ControlNodeUse;
import dev.troupe.benchmarks.measure.Waiting;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Many workers reconnect or fail at once, while another client uses the API. */
final class Herds {
    private static final String WORKERS = "/api/v1/nodes?labelSelector=" + Fleet.LABEL;
    private static final long TIMEOUT_MILLIS = 300_000;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    /** A wrong verdict can come some seconds after the last worker is back. */
    private static final Duration AFTERMATH = Duration.ofSeconds(10);

    private final BenchCluster cluster;
    private final Fleet fleet;
    private final FleetLoad load;

    Herds(BenchCluster cluster, Fleet fleet, FleetLoad load) {
        this.cluster = cluster;
        this.fleet = fleet;
        this.load = load;
    }

    /** Kills the JVM of the first control node, and starts it again. The other client begins as soon as the port is open. */
    void restart() throws IOException, InterruptedException, GeneralSecurityException {
        Instant killedAt = Instant.now();
        long begin = System.nanoTime();
        String address = cluster.nodeAddresses().getFirst();
        cluster.killFirstNode();
        CompletableFuture<Void> starting = CompletableFuture.runAsync(cluster::up);
        Waiting.until("open ports of the API", 1, POLL_INTERVAL, () -> openPorts(address));
        double open = Waiting.secondsSince(begin);
        try (Bystander bystander = bystander()) {
            starting.join();
            double ready = Waiting.secondsSince(begin);
            Waiting.until("workers with a change", 1, POLL_INTERVAL, this::reachesAll);
            double back = Waiting.secondsSince(begin);
            Thread.sleep(AFTERMATH);
            print(
                    "scale workers=%d restart.apiOpen.s=%.1f restart.ready.s=%.1f restart.allBack.s=%.1f healthyLost=%d peakResident.MiB=%.0f %s",
                    fleet.size(),
                    open,
                    ready,
                    back,
                    lostSince(killedAt, Set.of()),
                    ControlNodeUse.peakMebibytes(cluster.pid()),
                    bystander.line());
        }
    }

    private static long openPorts(String address) throws IOException {
        try (Socket _ = new Socket(address, LocalNodeStatus.API_PORT)) {
            return 1;
        } catch (ConnectException starting) {
            return 0;
        }
    }

    /** The change can time out while the control node starts its entities. */
    private long reachesAll() throws InterruptedException {
        try {
            load.changeEndpoint();
            return 1;
        } catch (IOException e) {
            System.err.println("bench: " + Failures.text(e));
            return 0;
        }
    }

    /** Lets three of each ten workers fail, and waits until their pods are Ready on the others. */
    void failure() throws IOException, InterruptedException, GeneralSecurityException {
        ControlNodeUse.resetPeak(cluster.pid());
        try (Bystander bystander = bystander();
                Watch lost = Watch.open(client(), "/api/v1/nodes", (_, line) -> line.contains("\"Unknown\""))) {
            Instant failedAt = Instant.now();
            long begin = System.nanoTime();
            Set<String> failed = fleet.fail();
            for (String name : failed) {
                lost.await(name, TIMEOUT_MILLIS);
            }
            double found = Waiting.secondsSince(begin);
            load.awaitPods();
            print(
                    "scale failed=%d allNotReady.s=%.1f podsReplaced.s=%.1f healthyLost=%d peakResident.MiB=%.0f %s",
                    failed.size(),
                    found,
                    Waiting.secondsSince(begin),
                    lostSince(failedAt, failed),
                    ControlNodeUse.peakMebibytes(cluster.pid()),
                    bystander.line());
        }
    }

    /** How many workers are not Ready, or have not been at some time since then. */
    int lostSince(Instant since, Set<String> except)
            throws IOException, InterruptedException, GeneralSecurityException {
        int lost = 0;
        for (JsonNode node : Json.read(client().get(WORKERS)).path("items")) {
            boolean healthy = !except.contains(node.at("/metadata/name").asText());
            if (healthy && (!Conditions.isTrue(node, "Ready") || hasChanged(node, since))) {
                lost++;
            }
        }
        return lost;
    }

    private static boolean hasChanged(JsonNode node, Instant since) {
        return node.at("/status/conditions")
                .valueStream()
                .filter(condition -> Json.text(condition, "type").equals("Ready"))
                .map(ready -> Instant.parse(Json.text(ready, "lastTransitionTime")))
                .anyMatch(changed -> !changed.isBefore(since.truncatedTo(ChronoUnit.SECONDS)));
    }

    private Bystander bystander() throws IOException, GeneralSecurityException {
        return new Bystander(client(), cluster.nodeNames().getFirst(), Objects.MAPS);
    }

    private ApiClient client() throws IOException, GeneralSecurityException {
        return cluster.client(cluster.nodeNames().getFirst());
    }
}
