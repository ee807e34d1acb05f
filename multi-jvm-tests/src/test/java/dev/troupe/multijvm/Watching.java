package dev.troupe.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.awaitility.Awaitility;

/** A watch as a client sees it: the events received so far. */
public final class Watching implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(120);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private final InputStream stream;
    private final List<Event> events = new CopyOnWriteArrayList<>();
    private volatile boolean ended;

    /** One line of a watch. */
    public record Event(String type, JsonNode object) {
        public String name() {
            return object.at("/metadata/name").asText();
        }

        public long revision() {
            return object.at("/metadata/resourceVersion").asLong();
        }

        /** Type and name, for comparison with expected events. */
        public String brief() {
            return type + " " + name();
        }
    }

    private Watching(InputStream stream) {
        this.stream = stream;
        Thread.ofVirtual().name("watching").start(this::read);
    }

    /** @param path with {@code watch=true} among its parameters */
    public static Watching open(Api api, String path) {
        return open(api, path, "application/json");
    }

    static Watching open(Api api, String path, String accept) {
        HttpResponse<InputStream> response = api.open(path, accept);
        assertThat(response.statusCode()).as(path).isEqualTo(200);
        return new Watching(response.body());
    }

    private void read() {
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(stream, StandardCharsets.UTF_8))) {
            String line;
            while ((line = lines.readLine()) != null) {
                JsonNode event = Json.read(line);
                events.add(new Event(event.path("type").asText(), event.path("object")));
            }
        } catch (IOException e) {
            // The server has ended or the test has closed the watch; earlier events are valid.
        } finally {
            ended = true;
        }
    }

    /** The received events. */
    public List<Event> events() {
        return List.copyOf(events);
    }

    /** The received events, without bookmarks. */
    public List<String> briefs() {
        return events.stream()
                .filter(event -> !event.type().equals("BOOKMARK"))
                .map(Event::brief)
                .toList();
    }

    /** Waits for an event and returns it. */
    public Event await(String type, String name) {
        return await(
                type + " " + name,
                event -> event.type().equals(type) && event.name().equals(name));
    }

    /** Waits for an event and returns it. */
    public Event await(String what, Predicate<Event> condition) {
        Awaitility.await(what)
                .atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(POLL_INTERVAL)
                .until(() -> events.stream().anyMatch(condition));
        return events.stream().filter(condition).findFirst().orElseThrow();
    }

    /** Waits until exactly these have arrived, each as type and name, without bookmarks. */
    public void awaitBriefs(String... expected) {
        Awaitility.await()
                .atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(POLL_INTERVAL)
                .untilAsserted(() -> assertThat(briefs()).containsExactly(expected));
    }

    public void awaitEnd() {
        Awaitility.await()
                .atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(POLL_INTERVAL)
                .until(() -> ended);
    }

    @Override
    public void close() throws IOException {
        stream.close();
    }
}
