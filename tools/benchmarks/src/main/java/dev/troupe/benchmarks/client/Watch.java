package dev.troupe.benchmarks.client;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Watches a resource and records when expected objects were first seen. Events are not parsed: that would cost more
 * than what is measured.
 */
public final class Watch implements AutoCloseable {
    private static final Pattern NAME = Pattern.compile("\"metadata\"\\s*:\\s*\\{[^{}]*?\"name\"\\s*:\\s*\"([^\"]+)\"");
    private static final int FIRST_FAILURE = 400;

    private final InputStream events;
    private final BiPredicate<String, String> wanted;
    private final Map<String, Long> seenNanos = new ConcurrentHashMap<>();

    private Watch(InputStream events, BiPredicate<String, String> wanted) {
        this.events = events;
        this.wanted = wanted;
    }

    /**
     * Starts to watch; returns when the server has accepted the request.
     *
     * @param path of the collection
     * @param wanted receives an object's name and its event's line, and returns whether this is the expected event
     */
    public static Watch open(ApiClient client, String path, BiPredicate<String, String> wanted)
            throws IOException, InterruptedException {
        String revision = ApiClient.revision(client.get(path + "?limit=1"));
        HttpResponse<InputStream> response =
                client.stream(path + "?watch=1&timeoutSeconds=3600&resourceVersion=" + revision);
        if (response.statusCode() >= FIRST_FAILURE) {
            throw new IOException("the watch was refused: HTTP " + response.statusCode());
        }
        Watch watch = new Watch(response.body(), wanted);
        Thread.ofPlatform().daemon().name("watch").start(watch::read);
        return watch;
    }

    private void seen(String name, long atNanos) {
        synchronized (seenNanos) {
            seenNanos.putIfAbsent(name, atNanos);
            seenNanos.notifyAll();
        }
    }

    private void read() {
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(events, StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                long now = System.nanoTime();
                Matcher matcher = NAME.matcher(line);
                if (matcher.find() && wanted.test(matcher.group(1), line)) {
                    seen(matcher.group(1), now);
                }
            }
        } catch (IOException closed) {
            return;
        }
    }

    /**
     * Waits for an object; returns when it was seen, by {@link System#nanoTime}.
     *
     * @throws IllegalStateException if it is not seen in time
     */
    public long await(String name, long timeoutMillis) throws InterruptedException {
        long end = System.nanoTime() + timeoutMillis * 1_000_000;
        synchronized (seenNanos) {
            Long seen = seenNanos.get(name);
            while (seen == null) {
                long left = (end - System.nanoTime()) / 1_000_000;
                if (left <= 0) {
                    throw new IllegalStateException(name + " was not seen within " + timeoutMillis + " ms");
                }
                seenNanos.wait(left);
                seen = seenNanos.get(name);
            }
            return seen;
        }
    }

    /**
     * Waits for this many objects; returns when the last of them was seen, by {@link System#nanoTime}.
     *
     * @throws IllegalStateException if they are not seen in time
     */
    public long awaitCount(int count, long timeoutMillis) throws InterruptedException {
        long end = System.nanoTime() + timeoutMillis * 1_000_000;
        synchronized (seenNanos) {
            while (seenNanos.size() < count) {
                long left = (end - System.nanoTime()) / 1_000_000;
                if (left <= 0) {
                    throw new IllegalStateException(
                            seenNanos.size() + " of " + count + " objects were seen within " + timeoutMillis + " ms");
                }
                seenNanos.wait(left);
            }
            return Collections.max(seenNanos.values());
        }
    }

    @Override
    public void close() throws IOException {
        events.close();
    }
}
