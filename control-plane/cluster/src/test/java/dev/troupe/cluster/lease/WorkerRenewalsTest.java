package dev.troupe.cluster.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import dev.troupe.api.ApiException;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.node.LocalNodeLease;
import dev.troupe.protocol.node.NodeLeaseService.Renewal;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.ManualClock;
import dev.troupe.testkit.RecordedEvents;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.receptionist.Receptionist;
import org.apache.pekko.cluster.ClusterEvent.CurrentClusterState;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Join;
import org.junit.jupiter.api.Test;

/** The renewer with real voters, which share one member. */
class WorkerRenewalsTest {
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final Duration SLOWER = Duration.ofMillis(1500);
    private static final LeaseSettings SETTINGS = new LeaseSettings(LONG, Duration.ofMillis(50), LONG, LONG, LONG);

    private final ManualClock clock = new ManualClock();
    private final WorkerHeartbeats heartbeats = new WorkerHeartbeats(System::nanoTime);
    private final List<NodeLeaseVoter.Command> sent = new CopyOnWriteArrayList<>();

    private record Fixed(int voters) implements Electorate {
        @Override
        public boolean votes() {
            return true;
        }

        @Override
        public int size(int controlNodes) {
            return voters;
        }

        @Override
        public boolean isUnreachable(Member member, CurrentClusterState state) {
            return false;
        }
    }

    private final class ControlNode implements AutoCloseable {
        private final ActorTestKit kit;
        private final List<LocalVote> votes;
        private final ActorRef<NodeLeaseRenewer.Command> renewer;
        private final LocalLeaseService service;

        ControlNode(int count) {
            kit = ActorTestKit.create(ConfigFactory.parseMap(Map.of(
                    "pekko.actor.provider", "cluster",
                    "pekko.cluster.jmx.enabled", "off",
                    "pekko.cluster.roles", List.of("control", "name-c"),
                    "pekko.coordinated-shutdown.run-by-actor-system-terminate", "off",
                    "pekko.remote.artery.canonical.hostname", "127.0.0.1",
                    "pekko.remote.artery.canonical.port", 0)));
            Cluster cluster = Cluster.get(kit.system());
            cluster.manager().tell(Join.create(cluster.selfMember().address()));
            ActorRef<NodeLeaseVoter.Command> listener = kit.spawn(Behaviors.receiveMessage(command -> {
                sent.add(command);
                return Behaviors.same();
            }));
            kit.system().receptionist().tell(Receptionist.register(NodeLeaseVoter.KEY, listener));
            Voters voters = new Voters(cluster, new Fixed(count));
            votes = IntStream.range(0, count)
                    .mapToObj(_ -> new LocalVote(SETTINGS, heartbeats, System::nanoTime, clock))
                    .toList();
            votes.forEach(vote -> kit.spawn(NodeLeaseVoter.create(voters, vote)));
            LocalNodeLease own = new LocalNodeLease(System::nanoTime);
            renewer = kit.spawn(NodeLeaseRenewer.create(
                    "c", own, SETTINGS, voters, new LeaseQuestions(voters, votes.getFirst(), SETTINGS), _ -> {}));
            InMemoryCluster objects = new InMemoryCluster(clock);
            var context = new Controller.Context(objects, objects, new RecordedEvents(), clock);
            service = new LocalLeaseService(
                    renewer,
                    SETTINGS,
                    voters,
                    votes.getFirst(),
                    heartbeats,
                    new RestartGraces(cluster, context, SETTINGS));
            heartbeats.registered(1000);
            await().atMost(LONG)
                    .until(() -> own.valid()
                            && !sent.isEmpty()
                            && votes.stream()
                                    .allMatch(vote -> vote.lastAgreed("c").isPresent()));
        }

        @Override
        public void close() {
            kit.shutdownTestKit();
        }

        /** Without the service's time limit. */
        private CompletableFuture<Boolean> ask(String worker) {
            CompletableFuture<Boolean> granted = new CompletableFuture<>();
            renewer.tell(
                    new NodeLeaseRenewer.RenewWorker(new Ballots.Request(worker, SLOWER, granted::complete), true));
            return granted;
        }

        private Renewal renew(String worker) {
            return await().atMost(LONG)
                    .ignoreExceptions()
                    .until(
                            () -> service.renew(worker, LONG)
                                    .toCompletableFuture()
                                    .join(),
                            _ -> true);
        }
    }

    @Test
    void aBatchRenewsAllWorkersThatNoMajorityHasFenced() {
        try (ControlNode node = new ControlNode(3)) {
            node.votes.get(0).fence("fenced");
            node.votes.get(1).fence("fenced");
            node.votes.get(1).fence("doubted");

            List<CompletableFuture<Boolean>> answers =
                    List.of(node.ask("free"), node.ask("fenced"), node.ask("doubted"), node.ask("c"));

            await().atMost(LONG).until(() -> answers.stream().allMatch(CompletableFuture::isDone));
            assertThat(answers).extracting(CompletableFuture::join).containsExactly(true, false, true, false);
            assertThat(heartbeats.slower("fenced")).isEqualTo(SLOWER);
            assertThat(node.renew("free")).isEqualTo(new Renewal(LONG, SLOWER));
            assertThat(heartbeats.slower("free"))
                    .as("a declaration has a limit")
                    .isEqualTo(SLOWER);
        }
    }

    @Test
    void theOnlyControlNodeAnswersAtOnceAndKeepsItsFences() {
        try (ControlNode node = new ControlNode(1)) {
            assertThat(node.service.renew("w", Duration.ZERO)).isCompletedWithValue(new Renewal(LONG, SLOWER));
            node.votes.getFirst().fence("w");
            for (String refused : List.of("w", "c")) {
                assertThat(node.service
                                .renew(refused, Duration.ZERO)
                                .toCompletableFuture()
                                .exceptionNow())
                        .isInstanceOf(ApiException.class);
            }
        }
    }
}
