package dev.troupe.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.ConfigFactory;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.pod.Disruption;
import dev.troupe.testkit.ActorTime;
import dev.troupe.testkit.Builders;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.ManualClock;
import dev.troupe.testkit.PodBuilder;
import dev.troupe.testkit.RecordedEvents;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RebalancerTest {
    private final ActorTestKit testKit = ActorTestKit.create(ActorTime.config().withFallback(ConfigFactory.load()));
    private final ActorTime time = ActorTime.of(testKit.system());
    private final ManualClock clock = new ManualClock().driving(time::advance);
    private final InMemoryCluster cluster = new InMemoryCluster(clock);

    @AfterEach
    void stop() {
        testKit.shutdownTestKit();
    }

    @Test
    void evictsAMinuteAfterANodeHasReturnedAndAcceptsARefusal() {
        cluster.create(Builders.node("a"));
        ResourceKey other = cluster.create(Builders.node("b")).key();
        ObjectNode web = cluster.create(Builders.replicaSet("default", "web").replicas(2))
                .tree();
        for (String name : List.of("web-1", "web-2")) {
            ResourceKey pod = cluster.create(
                            Builders.pod("default", name).controlledBy(web).onNode("a"))
                    .key();
            cluster.edit(pod, tree -> PodBuilder.markReady(tree, true, clock.instant()));
        }

        List<String> evicted = new CopyOnWriteArrayList<>();
        cluster.refuse(request -> {
            if (request instanceof WriteRequest.Update update
                    && update.subresource().equals("eviction")) {
                evicted.add(update.key().name());
                return Disruption.refusal("none is left");
            }
            return null;
        });
        testKit.spawn(Rebalancer.create(
                new Controller.Context(cluster, cluster, new RecordedEvents(), clock), ConfigFactory.load()));
        time.rest();
        clock.advance(Duration.ofHours(1));
        cluster.edit(other, node -> Json.child(node, "spec").put("unschedulable", true));
        cluster.edit(other, node -> Json.child(node, "spec").put("unschedulable", false));
        time.rest();
        clock.advance(Duration.ofSeconds(59));
        time.rest();
        assertThat(evicted).isEmpty();
        clock.advance(Duration.ofSeconds(1));
        assertThat(evicted).containsExactly("web-1");
        clock.advance(Duration.ofHours(1));
        clock.advance(Duration.ofHours(1));
        assertThat(evicted).hasSize(1);
    }
}
