package dev.troupe.cluster.nodelifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.troupe.api.Json;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.testkit.ActorTime;
import dev.troupe.testkit.Builders;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.ManualClock;
import dev.troupe.testkit.RecordedEvents;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TerminatedPodsTest {
    private final ActorTestKit testKit = ActorTestKit.create(ActorTime.config());
    private final ManualClock clock = new ManualClock().driving(ActorTime.of(testKit.system())::advance);
    private final InMemoryCluster cluster = new InMemoryCluster(clock);

    @AfterEach
    void stop() {
        testKit.shutdownTestKit();
    }

    private void start(int maxPods) {
        testKit.spawn(
                TerminatedPods.create(new Controller.Context(cluster, cluster, new RecordedEvents(), clock), maxPods));
    }

    private void pod(String name, String phase, String reason) {
        cluster.create(Builders.pod("default", name)
                .phase(phase)
                .with(pod -> Json.child(pod, "status").put("reason", reason)));
        clock.advance(Duration.ofSeconds(1));
    }

    private List<String> names() {
        return cluster.committed("pods").stream()
                .map(StoredObject::key)
                .map(key -> key.name())
                .toList();
    }

    @Test
    void deletesEvictedPodsAndThenTheOldest() {
        pod("old", "Succeeded", "");
        pod("older-than-new", "Failed", "");
        pod("new", "Succeeded", "");
        pod("evicted", "Failed", "Evicted");
        pod("runs", "Running", "");
        start(3);
        await().untilAsserted(() -> assertThat(names()).containsExactly("new", "old", "older-than-new", "runs"));
        pod("newest", "Succeeded", "");
        await().untilAsserted(() -> assertThat(names()).containsExactly("new", "newest", "older-than-new", "runs"));
    }

    @Test
    void deletesAnyNumber() {
        for (int i = 0; i < 250; i++) {
            cluster.create(Builders.pod("default", "p" + i).phase("Succeeded"));
        }
        start(10);
        await().untilAsserted(() -> assertThat(names()).hasSize(10));
    }
}
