package dev.troupe.benchmarks;

import dev.troupe.api.Json;
import dev.troupe.benchmarks.client.ApiClient;
import dev.troupe.benchmarks.client.Watch;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Creates objects through two nodes while one of them fails, and watches them on the other. */
final class WritesAcrossFailure implements AutoCloseable {
    private static final long PAUSE_MILLIS = 40;
    private static final long EVENT_MILLIS = 30_000;

    private final ApiClient survivor;
    private final String prefix = Objects.prefix();
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final Map<String, Integer> events = new ConcurrentHashMap<>();
    private final Watch watch;
    private final ExecutorService writers = Executors.newVirtualThreadPerTaskExecutor();
    private volatile boolean open = true;

    /** The sums of some failures. */
    record Tally(long acknowledged, long lost, long eventsLost, long eventsDoubled) {
        static final Tally NOTHING = new Tally(0, 0, 0, 0);

        Tally plus(Tally more) {
            return new Tally(
                    acknowledged + more.acknowledged,
                    lost + more.lost,
                    eventsLost + more.eventsLost,
                    eventsDoubled + more.eventsDoubled);
        }

        boolean isClean() {
            return lost + eventsLost + eventsDoubled == 0;
        }

        String line() {
            return "acknowledged=%d lost=%d eventsLost=%d eventsDoubled=%d"
                    .formatted(acknowledged, lost, eventsLost, eventsDoubled);
        }
    }

    /** @param patient a client of the surviving node, without a short timeout */
    WritesAcrossFailure(ApiClient patient, ApiClient victim, Duration answer) throws IOException, InterruptedException {
        this.survivor = patient;
        this.watch = Watch.open(
                patient, Objects.MAPS, (name, _) -> name.startsWith(prefix) && events.merge(name, 1, Integer::sum) > 0);
        writers.submit(() -> write(patient.withTimeout(answer), prefix + "survivor-"));
        writers.submit(() -> write(victim.withTimeout(answer), prefix + "victim-"));
    }

    private boolean write(ApiClient client, String names) throws InterruptedException {
        for (int i = 0; open; i++) {
            try {
                client.create(Objects.MAPS, Objects.map(names + i));
                acknowledged.add(names + i);
            } catch (IOException unanswered) {
                // It may be stored or not.
            }
            TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
        }
        return true;
    }

    /** Ends the writes, and compares the acknowledged ones with a list and with the watch. */
    Tally finish() throws IOException, InterruptedException {
        open = false;
        writers.close();
        survivor.create(Objects.MAPS, Objects.map(prefix + "last"));
        watch.await(prefix + "last", EVENT_MILLIS);
        Set<String> stored = new HashSet<>();
        Json.read(survivor.get(Objects.MAPS))
                .path("items")
                .forEach(item -> stored.add(item.at("/metadata/name").asText()));
        return new Tally(
                acknowledged.size(),
                acknowledged.stream().filter(name -> !stored.contains(name)).count(),
                acknowledged.stream().filter(name -> !events.containsKey(name)).count(),
                events.values().stream().filter(count -> count > 1).count());
    }

    @Override
    public void close() throws IOException {
        open = false;
        watch.close();
    }
}
