package dev.troupe.resource.event;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.ApiException;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.testkit.Builders;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.ManualClock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ObjectEventRecorderTest {
    private final ManualClock clock = new ManualClock();
    private final InMemoryCluster cluster = new InMemoryCluster(clock);
    private final Queue<Runnable> retries = new ArrayDeque<>();
    private final ObjectEventRecorder recorder = new ObjectEventRecorder(cluster, clock, "node-1", retries::add);
    private final StoredObject pod = cluster.create(Builders.pod("shop", "web"));

    private void record(StoredObject about, String message) {
        recorder.record(about, "spec.containers{main}", "Warning", "BackOff", message, "kubelet");
    }

    private List<JsonNode> events() {
        return cluster.committed("events").stream()
                .map(event -> (JsonNode) event.tree())
                .toList();
    }

    @Test
    void saysWhatHappenedToWhom() {
        record(pod, "waits");
        assertThat(events()).singleElement().satisfies(event -> {
            assertThat(event.at("/metadata/namespace").asText()).isEqualTo("shop");
            assertThat(event.at("/metadata/name").asText()).matches("web\\.[0-9a-f]+");
            assertThat(event.at("/involvedObject/kind").asText()).isEqualTo("Pod");
            assertThat(event.at("/involvedObject/uid").asText())
                    .isEqualTo(pod.header().uid());
            assertThat(event.at("/involvedObject/fieldPath").asText()).isEqualTo("spec.containers{main}");
            assertThat(event.at("/source/host").asText()).isEqualTo("node-1");
            assertThat(event.path("count").asInt()).isEqualTo(1);
            assertThat(event.path("lastTimestamp")).isEqualTo(event.path("firstTimestamp"));
        });
    }

    @Test
    void countsWhatIsSaidAgain() {
        record(pod, "waits");
        JsonNode first = events().getFirst();
        clock.advance(Duration.ofSeconds(10));
        record(pod, "waits");
        clock.advance(Duration.ofSeconds(10));
        record(pod, "waits");
        assertThat(events()).singleElement().satisfies(event -> {
            assertThat(event.path("count").asInt()).isEqualTo(3);
            assertThat(event.path("firstTimestamp")).isEqualTo(first.path("firstTimestamp"));
            assertThat(event.path("lastTimestamp").asText())
                    .isEqualTo(clock.instant().toString());
        });
    }

    @Test
    void repeatsDuringAWriteShareOneFurtherWrite() {
        cluster.refuse(write -> ApiException.unavailable("no control node answers", 1));
        for (int i = 0; i < 10_000; i++) {
            record(pod, "waits");
        }
        assertThat(retries).hasSize(1);

        cluster.refuse(write -> null);
        clock.advance(Duration.ofSeconds(10));
        long before = cluster.head();
        retries.remove().run();

        assertThat(cluster.head() - before).isEqualTo(2);
        assertThat(events())
                .singleElement()
                .satisfies(event -> assertThat(event.path("count").asInt()).isEqualTo(10_000));
    }

    @Test
    void countsOnAfterTheAnswerToItsCreateWasLost() {
        cluster.refuse(write -> {
            if (write instanceof WriteRequest.Create create) {
                cluster.put(create.object());
            }
            return ApiException.unavailable("no control node answers", 1);
        });
        record(pod, "waits");
        record(pod, "waits");

        cluster.refuse(write -> null);
        retries.remove().run();

        assertThat(events())
                .singleElement()
                .satisfies(event -> assertThat(event.path("count").asInt()).isEqualTo(2));
    }

    @Test
    void tellsDifferentEventsApart() {
        record(pod, "waits");
        record(pod, "still waits");
        record(cluster.create(Builders.pod("shop", "other")), "waits");
        recorder.record(pod, "", "Warning", "BackOff", "waits", "kubelet");
        assertThat(events()).hasSize(4).allMatch(event -> event.path("count").asInt() == 1);
        assertThat(events()).extracting(event -> event.at("/metadata/name")).doesNotHaveDuplicates();
    }

    @Test
    void limitsTheEventsOfOneObjectWithOneReason() {
        for (int i = 0; i < 100; i++) {
            record(pod, "attempt " + i);
        }
        assertThat(events()).hasSize(25);

        recorder.record(pod, "spec.containers{main}", "Normal", "Started", "runs", "kubelet");
        record(cluster.create(Builders.pod("shop", "other")), "waits");
        assertThat(events()).hasSize(27);

        clock.advance(Duration.ofSeconds(10));
        record(pod, "later");
        record(pod, "too soon");
        assertThat(events()).hasSize(28);
    }

    @Test
    void beginsAnewWhenTheFirstHasExpired() {
        record(pod, "waits");
        clock.advance(EventExpiry.TIME_TO_LIVE);
        record(pod, "waits");
        assertThat(events()).hasSize(2).allMatch(event -> event.path("count").asInt() == 1);
    }

    @Test
    void beginsAnewWhenTheFirstWasDeleted() {
        record(pod, "waits");
        cluster.remove(cluster.committed("events").getFirst().key());
        record(pod, "waits");
        assertThat(events()).as("the count had nowhere to go").isEmpty();
        record(pod, "waits");
        assertThat(events())
                .singleElement()
                .satisfies(event -> assertThat(event.path("count").asInt()).isEqualTo(1));
    }

    @Test
    void dropsWhatCannotBeWritten() {
        cluster.refuse(write -> ApiException.badRequest("the database is away"));
        record(pod, "waits");
        cluster.refuse(write -> null);
        assertThat(events()).isEmpty();
        record(pod, "waits");
        assertThat(events()).hasSize(1);
    }

    /** A worker's lease can be back before its connection is. */
    @Test
    void repeatsAWriteWhileTheApiIsUnavailable() {
        cluster.refuse(write -> ApiException.unavailable("no control node answers", 1));
        record(pod, "was stopped");
        retries.remove().run();
        cluster.refuse(write -> null);
        retries.remove().run();
        assertThat(events()).hasSize(1);
        assertThat(retries).isEmpty();
    }

    @Test
    void limitsTheWritesThatWaitAndTheirAttempts() {
        List<StoredObject> pods = IntStream.range(0, 50)
                .mapToObj(number -> cluster.create(Builders.pod("shop", "web-" + number)))
                .toList();
        cluster.refuse(write -> ApiException.unavailable("no control node answers", 1));
        for (int number = 0; number < 25; number++) {
            for (StoredObject each : pods) {
                record(each, "attempt " + number);
            }
        }
        assertThat(retries).hasSize(1000);
        for (int left = 59 * 1000; left > 0; left--) {
            retries.remove().run();
        }
        assertThat(retries).isEmpty();
    }

    @Test
    void eventsAboutTheClusterAreInTheDefaultNamespace() {
        recorder.record(cluster.create(Builders.node("n1")), "", "Normal", "NodeReady", "is ready", "kubelet");
        assertThat(events())
                .singleElement()
                .satisfies(event ->
                        assertThat(event.at("/metadata/namespace").asText()).isEqualTo("default"));
    }
}
