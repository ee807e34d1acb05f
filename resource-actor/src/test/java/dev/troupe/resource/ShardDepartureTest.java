package dev.troupe.resource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.sharding.ShardRegion.CurrentShardRegionState;
import org.apache.pekko.cluster.sharding.typed.GetShardRegionState;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Down;
import org.apache.pekko.cluster.typed.Join;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two nodes in this process, of which the one with all shards and their coordinators leaves. */
final class ShardDepartureTest {
    private static final int ENTITIES = 40;

    private static final Config CONFIG = ConfigFactory.parseString("""
            pekko {
              loglevel = WARNING
              actor {
                provider = cluster
                allow-java-serialization = on
                warn-about-java-serializer-usage = off
              }
              remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
              cluster {
                jmx.enabled = off
                roles = [control]
                down-removal-margin = 100ms
                downing-provider-class = "org.apache.pekko.cluster.sbr.SplitBrainResolverProvider"
                sharding { number-of-shards = 16, rebalance-interval = 50ms, distributed-data.majority-min-cap = 0 }
              }
              coordinated-shutdown {
                exit-jvm = off
                run-by-jvm-shutdown-hook = off
                phases.before-service-unbind.timeout = 20s
              }
            }
            """).withFallback(ConfigFactory.defaultReference());

    /** The running entities, with the addresses of their nodes. */
    private final Map<String, String> running = new ConcurrentHashMap<>();

    private final ActorSystem<Void> first = ActorSystem.create(Behaviors.empty(), "departure", CONFIG);
    private final ActorSystem<Void> second = ActorSystem.create(Behaviors.empty(), "departure", CONFIG);

    private volatile boolean gathers;

    @AfterEach
    void stop() {
        first.terminate();
        second.terminate();
    }

    private static String address(ActorSystem<?> system) {
        return Cluster.get(system).selfMember().address().toString();
    }

    private Behavior<ObjectCommand> entity(String id, ActorSystem<?> system) {
        return Behaviors.setup(context -> {
            running.put(id, address(system));
            return Behaviors.receive(ObjectCommand.class)
                    .onMessageEquals(ObjectCommand.Stop.INSTANCE, Behaviors::stopped)
                    .onMessage(ObjectCommand.Wake.class, wake -> Behaviors.same())
                    .onSignal(PostStop.class, stopped -> {
                        running.remove(id, address(system));
                        return Behaviors.same();
                    })
                    .build();
        });
    }

    private void join(ActorSystem<?> system) {
        Cluster.get(system)
                .manager()
                .tell(new Join(Cluster.get(first).selfMember().address()));
        for (Region region : new Region[] {Region.ACTIVE, Region.PASSIVE}) {
            ClusterSharding.get(system)
                    .init(Entity.of(region.typeKey(), context -> entity(region + context.getEntityId(), system))
                            .withStopMessage(ObjectCommand.Stop.INSTANCE)
                            .withAllocationStrategy(new GradualShardAllocation(region, () -> gathers)));
        }
        ShardDeparture.onShutdown(system, "control");
    }

    private int upMembers() {
        int up = 0;
        for (Member member : Cluster.get(first).state().getMembers()) {
            up += member.status() == MemberStatus.up() ? 1 : 0;
        }
        return up;
    }

    private void wakeAll(ActorSystem<?> system) {
        for (int i = 0; i < ENTITIES; i++) {
            ClusterSharding.get(system)
                    .entityRefFor(Region.PASSIVE.typeKey(), "entity-" + i)
                    .tell(ObjectCommand.Wake.INSTANCE);
        }
    }

    @Test
    void aCoordinatorThatFailedStartsAgain() {
        GradualShardAllocation allocation = new GradualShardAllocation(Region.PASSIVE, () -> false);
        allocation.start(Adapter.toClassic(first));
        assertThatCode(() -> allocation.start(Adapter.toClassic(first))).doesNotThrowAnyException();
    }

    @Test
    void theShardsSpreadWhileTheOldestNodeHasNoRoom() {
        join(first);
        join(second);
        await().until(() -> upMembers() == 2);
        for (boolean hasRoom : new boolean[] {true, false, true}) {
            gathers = hasRoom;
            await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> {
                wakeAll(second);
                assertThat(running).hasSize(ENTITIES).containsValue(address(first));
                assertThat(running.containsValue(address(second))).isNotEqualTo(hasRoom);
            });
        }
    }

    @Test
    void theShardsOfALostNodeStartAtTheirFirstUse() {
        gathers = true;
        join(first);
        join(second);
        await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> {
            wakeAll(second);
            assertThat(running).hasSize(ENTITIES).doesNotContainValue(address(second));
        });
        Cluster.get(second)
                .manager()
                .tell(new Down(Cluster.get(first).selfMember().address()));
        await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> {
            ClusterSharding.get(second)
                    .entityRefFor(Region.PASSIVE.typeKey(), "used")
                    .tell(ObjectCommand.Wake.INSTANCE);
            assertThat(running).containsEntry(Region.PASSIVE + "used", address(second));
        });
        TestProbe<CurrentShardRegionState> state = TestProbe.create(second);
        ClusterSharding.get(second).shardState().tell(new GetShardRegionState(Region.PASSIVE.typeKey(), state.ref()));
        assertThat(state.receiveMessage(Duration.ofSeconds(60)).getShards()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anotherNodeHasAllShardsBeforeTheFirstOneStops(boolean hasRoom) {
        gathers = hasRoom;
        join(first);
        await().untilAsserted(() -> {
            wakeAll(first);
            assertThat(running).hasSize(ENTITIES);
        });
        join(second);
        await().until(() -> upMembers() == 2);

        AtomicLong left = new AtomicLong(-1);
        CoordinatedShutdown.get(first).addTask(CoordinatedShutdown.PhaseServiceUnbind(), "look", () -> {
            left.set(running.values().stream().filter(address(first)::equals).count());
            return CompletableFuture.completedFuture(Done.getInstance());
        });
        CoordinatedShutdown.get(first)
                .runAll(CoordinatedShutdown.unknownReason())
                .toCompletableFuture()
                .orTimeout(1, TimeUnit.MINUTES)
                .join();
        assertThat(left).hasValue(0);
        await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
            wakeAll(second);
            assertThat(running).hasSize(ENTITIES).doesNotContainValue(address(first));
        });
    }
}
