package dev.troupe.scheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.ConfigFactory;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.object.ObjectClient;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.testkit.ActorTime;
import dev.troupe.testkit.Builders;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.ManualClock;
import dev.troupe.testkit.PodBuilder;
import dev.troupe.testkit.RecordedEvents;
import java.lang.reflect.Proxy;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A pod that makes the scheduler throw or loop stays pending with a warning, and other pods are scheduled. */
class BadPodTest {
    private final ActorTestKit testKit = ActorTestKit.create(ActorTime.config());
    private final ManualClock clock = new ManualClock().driving(ActorTime.of(testKit.system())::advance);
    private final InMemoryCluster cluster = new InMemoryCluster(clock);
    private final RecordedEvents events = new RecordedEvents();

    @AfterEach
    void stop() {
        testKit.shutdownTestKit();
    }

    private void start(Runnable atBindingOfBad) {
        ObjectClient objects = (ObjectClient) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {ObjectClient.class}, (_, method, arguments) -> {
                    if (arguments[0] instanceof WriteRequest.Update binding
                            && binding.key().name().equals("bad")) {
                        atBindingOfBad.run();
                    }
                    return method.invoke(cluster, arguments);
                });
        cluster.create(Builders.node("n1"));
        testKit.spawn(Scheduler.create(SchedulerSettings.from(ConfigFactory.load()), objects, cluster, events, clock));
    }

    private void assertOnlyBadIsPending(String cause) {
        await().untilAsserted(() -> assertThat(events.messages("FailedScheduling"))
                .isNotEmpty()
                .allMatch(message -> message.contains(cause)));
        // The node has room for only one of the two.
        ResourceKey good = cluster.create(Builders.pod("default", "good").request("cpu", "3"))
                .key();
        await().until(() -> cluster.existing(good).header().nodeName().equals("n1"));
        assertThat(cluster.existing(bad().key())
                        .asPod()
                        .status()
                        .condition("PodScheduled")
                        .reason())
                .isEqualTo("SchedulerError");
    }

    private static PodBuilder bad() {
        return Builders.pod("default", "bad").request("cpu", "3");
    }

    @Test
    void anException() {
        cluster.create(bad());
        start(() -> {
            throw new IllegalStateException("planted");
        });
        assertOnlyBadIsPending("planted");
    }

    @Test
    void aStackOverflow() {
        cluster.create(bad());
        start(() -> {
            throw new StackOverflowError();
        });
        assertOnlyBadIsPending("nested too deeply");
    }

    @Test
    void aProductOfLongLists() {
        cluster.put(withHostPorts(Builders.pod("default", "first").onNode("n1"), 1));
        cluster.put(withHostPorts(bad(), 20_001));
        start(() -> {});
        assertOnlyBadIsPending("steps");
    }

    private static PodBuilder withHostPorts(PodBuilder pod, int first) {
        ArrayNode ports = ((ObjectNode) pod.spec().at("/containers/0")).putArray("ports");
        for (int port = first; port < first + 20_000; port++) {
            ports.addObject().put("containerPort", port).put("hostPort", port).put("protocol", "TCP");
        }
        return pod;
    }
}
