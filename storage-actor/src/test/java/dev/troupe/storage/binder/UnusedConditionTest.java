package dev.troupe.storage.binder;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.testkit.ActorTime;
import dev.troupe.testkit.Builders;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.ManualClock;
import dev.troupe.testkit.RecordedEvents;
import java.time.Duration;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class UnusedConditionTest {
    private final ActorTestKit testKit = ActorTestKit.create(ActorTime.config());
    private final ActorTime time = ActorTime.of(testKit.system());
    private final ManualClock clock = new ManualClock().driving(time::advance);
    private final InMemoryCluster cluster = new InMemoryCluster(clock);
    private final ResourceKey claim = cluster.put((ObjectNode) Json.read("""
            {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"namespace": "default", "name": "data",
             "finalizers": ["kubernetes.io/pvc-protection"]},
             "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}},
             "status": {"phase": "Bound", "conditions": [{"type": "Resizing", "status": "True"}]}}""")).key();

    @BeforeEach
    void start() {
        testKit.spawn(VolumeProtection.create(new Controller.Context(cluster, cluster, new RecordedEvents(), clock)));
    }

    @AfterEach
    void stop() {
        testKit.shutdownTestKit();
    }

    /** It has no node. */
    private ResourceKey pod() {
        return cluster.create(Builders.pod("default", "job")
                        .with(pod -> pod.withArray("/spec/volumes")
                                .addObject()
                                .put("name", "data")
                                .putObject("persistentVolumeClaim")
                                .put("claimName", "data")))
                .key();
    }

    /** The condition's status, reason and time after some seconds. */
    private String after(int seconds) {
        time.rest();
        clock.advance(Duration.ofSeconds(seconds));
        time.rest();
        JsonNode unused = Conditions.find(cluster.existing(claim).tree(), "Unused");
        return String.join(
                        " ",
                        Json.text(unused, "status"),
                        Json.text(unused, "reason"),
                        Json.text(unused, "lastTransitionTime"))
                .strip();
    }

    @Test
    void saysSinceWhenNoPodNeedsTheClaim() {
        assertThat(after(30)).isEqualTo("True NoPodsUsingPVC 2026-01-01T00:00:00Z");
        ResourceKey pod = pod();
        assertThat(after(0)).isEqualTo("False PodUsingPVC 2026-01-01T00:00:30Z");
        after(10);
        cluster.edit(pod, tree -> Json.child(tree, "status").put("phase", "Succeeded"));
        assertThat(after(30)).isEqualTo("True NoPodsUsingPVC 2026-01-01T00:00:40Z");
        assertThat(Conditions.isTrue(cluster.existing(claim).tree(), "Resizing"))
                .isTrue();
    }

    @Test
    void podsThatFollowEachOtherCauseNoWrites() {
        ResourceKey pod = pod();
        assertThat(after(30)).startsWith("False");
        long revision = cluster.existing(claim).revision();
        for (int i = 0; i < 5; i++) {
            cluster.remove(pod);
            after(20);
            pod();
            after(20);
        }
        assertThat(cluster.existing(claim).revision()).isEqualTo(revision);
    }

    @Test
    void waitsUntilTheClaimIsBound() {
        cluster.edit(claim, tree -> Json.child(tree, "status").put("phase", "Pending"));
        assertThat(after(60)).isEmpty();
        cluster.edit(claim, tree -> Json.child(tree, "status").put("phase", "Bound"));
        assertThat(after(60)).isEqualTo("True NoPodsUsingPVC 2026-01-01T00:01:00Z");
    }

    @Test
    void aPodWithoutANodeDoesNotKeepADeletedClaim() {
        pod();
        after(0);
        cluster.delete(claim);
        time.rest();
        assertThat(cluster.find(claim)).isEmpty();
    }
}
