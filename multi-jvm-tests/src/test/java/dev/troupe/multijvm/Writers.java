package dev.troupe.multijvm;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Clients that create ConfigMaps one after the other, and record what the server acknowledged. They retry once, as
 * client libraries do: at once if there was no response, and after the requested time if the server sends one.
 */
public final class Writers implements AutoCloseable {
    private static final int THREADS = 4;

    private final Api api;
    private final String collection;
    private final String prefix;
    private final Map<String, Long> acknowledged = new ConcurrentSkipListMap<>();
    private final Map<Integer, AtomicInteger> putOff = new ConcurrentSkipListMap<>();
    private final Map<Integer, AtomicInteger> refused = new ConcurrentSkipListMap<>();
    private final List<Thread> threads = new ArrayList<>();
    private final Map<Instant, AtomicInteger> unanswered = new ConcurrentSkipListMap<>();
    private final AtomicLong slowestMillis = new AtomicLong();
    private volatile boolean stopped;

    private Writers(Api api, String collection, String prefix) {
        this.api = api;
        this.collection = collection;
        this.prefix = prefix;
    }

    /** @param prefix of the names */
    public static Writers start(Api api, String collection, String prefix) {
        Writers writers = new Writers(api, collection, prefix);
        for (int thread = 0; thread < THREADS; thread++) {
            int number = thread;
            writers.threads.add(Thread.ofPlatform().name("writer-" + number).start(() -> writers.write(number)));
        }
        return writers;
    }

    private void write(int thread) {
        for (int i = 0; !stopped; i++) {
            String name = prefix + "-" + thread + "-" + i;
            String body = "{\"metadata\":{\"name\":\"" + name + "\"},\"data\":{\"i\":\"" + i + "\"}}";
            Api.Answer answer = post(body);
            if (answer == null || answer.retryAfterSeconds() > 0) {
                // It may be unknown whether it was written, and a retry may find it.
                if (answer != null) {
                    count(putOff, answer.code());
                }
                pass(answer == null ? 0 : answer.retryAfterSeconds());
                answer = post(body);
                if (answer != null && answer.code() == 409) {
                    continue;
                }
            }
            if (Thread.currentThread().isInterrupted()) {
                return;
            }
            note(name, answer);
        }
    }

    private Api.@Nullable Answer post(String body) {
        long began = System.nanoTime();
        try {
            return api.post(collection, body);
        } catch (IllegalStateException unanswered) {
            return null;
        } finally {
            slowestMillis.accumulateAndGet(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began), Math::max);
        }
    }

    private static void pass(int seconds) {
        try {
            new CountDownLatch(1).await(seconds, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void note(String name, Api.@Nullable Answer answer) {
        if (answer == null) {
            count(unanswered, Instant.now().truncatedTo(ChronoUnit.SECONDS));
        } else if (answer.code() == 201) {
            acknowledged.put(name, answer.json().at("/metadata/resourceVersion").asLong());
        } else {
            count(refused, answer.code());
        }
    }

    private static <K> void count(Map<K, AtomicInteger> counts, K key) {
        counts.computeIfAbsent(key, first -> new AtomicInteger()).incrementAndGet();
    }

    /** The acknowledged names, with their revisions. */
    public Map<String, Long> acknowledged() {
        return acknowledged;
    }

    /** All objects of these clients that the server has now, with their revisions. */
    public Map<String, Long> stored() {
        Map<String, Long> stored = new TreeMap<>();
        for (JsonNode object : SeveralNodes.read(api, collection).path("items")) {
            String name = object.at("/metadata/name").asText();
            if (name.startsWith(prefix)) {
                stored.put(name, object.at("/metadata/resourceVersion").asLong());
            }
        }
        return stored;
    }

    /** The status codes that requested a retry, with their numbers. */
    public Map<Integer, AtomicInteger> putOff() {
        return putOff;
    }

    /** The status codes that remained after a retry, with their numbers. */
    public Map<Integer, AtomicInteger> refused() {
        return refused;
    }

    /** How many requests had no response, even after a retry, by second. */
    public Map<Instant, AtomicInteger> unanswered() {
        return unanswered;
    }

    /** How long the slowest attempt since the last call took. */
    public long slowestMillis() {
        return slowestMillis.getAndSet(0);
    }

    /** Stops the clients and waits until none has a request in progress. */
    @Override
    public void close() {
        stopped = true;
        for (Thread thread : threads) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }
}
