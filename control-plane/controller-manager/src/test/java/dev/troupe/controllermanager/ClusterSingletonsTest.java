package dev.troupe.controllermanager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import dev.troupe.cluster.membership.LivenessInterceptor;
import dev.troupe.controller.HealthQuery;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.controller.EventRecorder;
import dev.troupe.testkit.InMemoryCluster;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Join;
import org.apache.pekko.pattern.StatusReply;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ClusterSingletonsTest {
    private final ActorTestKit kit = ActorTestKit.create(ConfigFactory.parseString("""
            pekko.actor.provider = cluster
            pekko.cluster { roles = [control], jmx.enabled = off }
            pekko.coordinated-shutdown.run-by-actor-system-terminate = off
            pekko.remote.artery.canonical { hostname = 127.0.0.1, port = 0 }
            """));

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    private static SingletonSpec failing(String name, boolean enabled) {
        return new SingletonSpec(
                name,
                SingletonSpec.Scope.CLUSTER_ONLY,
                enabled,
                _ -> Behaviors.<HealthQuery>receiveMessage(query -> {
                    query.answer().accept(Optional.of("it is broken"));
                    return Behaviors.same();
                }));
    }

    private boolean isIdle(ActorRef<Object> singleton) {
        TestProbe<StatusReply<Done>> probe = kit.createTestProbe();
        singleton.tell(new LivenessInterceptor.Ping(probe.ref()));
        return probe.receiveMessage(Duration.ofMinutes(1)).isSuccess();
    }

    @Test
    void anEnabledControllerStartsAndIsChecked() {
        Cluster cluster = Cluster.get(kit.system());
        cluster.manager().tell(Join.create(cluster.selfMember().address()));
        InMemoryCluster objects = new InMemoryCluster(InstantSource.system());
        ClusterSingletons singletons = ClusterSingletons.start(
                kit.system(),
                List.of(failing("on", true), failing("off", false)),
                new Controller.Context(objects, objects, EventRecorder.NONE, InstantSource.system()));

        assertThat(singletons.checks()).containsOnlyKeys("on");
        assertThat(isIdle(singletons.get("on"))).isFalse();
        Supplier<CompletionStage<String>> check =
                Objects.requireNonNull(singletons.checks().get("on"));
        await().atMost(Duration.ofMinutes(1))
                .ignoreExceptions()
                .until(() -> check.get().toCompletableFuture().join().equals("it is broken"));
    }
}
