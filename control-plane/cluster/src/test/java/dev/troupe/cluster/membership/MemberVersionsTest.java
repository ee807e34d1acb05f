package dev.troupe.cluster.membership;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import dev.troupe.protocol.node.OldestRelease;
import java.io.IOException;
import java.time.Duration;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.LoggingTestKit;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Join;
import org.junit.jupiter.api.Test;

class MemberVersionsTest {
    private static void checkMemberWith(String roles) throws IOException {
        withMember(roles, (_, cluster) -> MemberVersions.refuseRetired(cluster));
    }

    private interface Check {
        void run(ActorTestKit kit, Cluster cluster) throws IOException;
    }

    private static void withMember(String roles, Check check) throws IOException {
        ActorTestKit kit = ActorTestKit.create(ConfigFactory.parseString("""
                pekko.actor.provider = cluster
                pekko.cluster { roles = [%s], jmx.enabled = off }
                pekko.coordinated-shutdown.run-by-actor-system-terminate = off
                pekko.remote.artery.canonical { hostname = 127.0.0.1, port = 0 }
                """.formatted(roles)));
        try {
            Cluster cluster = Cluster.get(kit.system());
            cluster.manager().tell(Join.create(cluster.selfMember().address()));
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> cluster.state().members().nonEmpty());
            check.run(kit, cluster);
        } finally {
            kit.shutdownTestKit();
        }
    }

    @Test
    void refusesARetiredMember() {
        assertThatThrownBy(() -> checkMemberWith("control, restart-grace, lease-batches, TroupeClusterVersion6"))
                .hasMessageContainingAll(
                        "at 127.0.0.1 runs a Troupe older than 0.5.0",
                        "Stop all nodes",
                        "or upgrade node by node to 0.5.0 first");
    }

    @Test
    void acceptsAMemberOfTheLastRelease() {
        assertThatCode(() -> checkMemberWith("control, restart-grace, lease-batches, TroupeClusterVersion7"))
                .doesNotThrowAnyException();
    }

    @Test
    void logsTheWayOnlyForARetiredMember() throws IOException {
        expectWarnings("control, TroupeClusterVersion6", 1);
        expectWarnings("control, TroupeClusterVersion7", 0);
    }

    private static void expectWarnings(String roles, int count) throws IOException {
        withMember(
                roles,
                (kit, cluster) -> LoggingTestKit.warn(
                                "at 127.0.0.1 runs " + OldestRelease.OLDER + ". " + OldestRelease.WAY)
                        .withOccurrences(count)
                        .expect(kit.system(), () -> {
                            MemberVersions.warnIfRetired(cluster.selfMember());
                            return cluster;
                        }));
    }
}
