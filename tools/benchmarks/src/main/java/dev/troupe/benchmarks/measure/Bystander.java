package dev.troupe.benchmarks.measure;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.benchmarks.client.ApiClient;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** A client that writes and reads ten times a second during a load, and checks whether the node is Ready. */
public final class Bystander implements AutoCloseable {
    private static final int PAUSE_MILLIS = 100;

    private final ApiClient client;
    private final String node;
    private final String maps;
    private final Latencies writes = new Latencies();
    private final Latencies reads = new Latencies();
    private final AtomicInteger failures = new AtomicInteger();
    private final AtomicInteger notReady = new AtomicInteger();
    private final Thread thread;
    private volatile boolean ended;
    private volatile @Nullable String firstFailure;

    /** @param maps the path of ConfigMaps in some namespace */
    public Bystander(ApiClient client, String node, String maps) {
        this.client = client;
        this.node = node;
        this.maps = maps;
        this.thread = Thread.ofVirtual().start(this::work);
    }

    private void work() {
        String name = "bystander-" + System.nanoTime();
        try {
            while (!ended) {
                attempt(
                        writes,
                        () -> client.create(
                                maps,
                                "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"metadata\":{\"generateName\":\"" + name
                                        + "-\"}}"));
                attempt(reads, () -> {
                    if (!isReady(Json.read(client.get("/api/v1/nodes/" + node)))) {
                        notReady.incrementAndGet();
                    }
                });
                TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @FunctionalInterface
    private interface Attempt {
        void run() throws IOException, InterruptedException;
    }

    private void attempt(Latencies latencies, Attempt attempt) throws InterruptedException {
        long begin = System.nanoTime();
        try {
            attempt.run();
        } catch (IOException e) {
            failures.incrementAndGet();
            if (firstFailure == null) {
                firstFailure = Failures.text(e);
            }
        }
        latencies.add(System.nanoTime() - begin);
    }

    private static boolean isReady(JsonNode object) {
        return Conditions.isTrue(object, "Ready");
    }

    /** Whether all requests succeeded, and the node was always Ready. */
    public boolean wasServed() {
        return failures.get() == 0 && notReady.get() == 0 && reads.count() > 0;
    }

    /** Its results, on one line. */
    public String line() {
        String why = firstFailure == null ? "" : " (" + firstFailure + ')';
        return writes.line("write") + ' ' + reads.line("read") + " failures=" + failures + why + " notReady="
                + notReady;
    }

    @Override
    public void close() throws InterruptedException {
        ended = true;
        thread.join();
    }
}
