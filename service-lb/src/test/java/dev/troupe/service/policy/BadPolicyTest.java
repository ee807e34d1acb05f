package dev.troupe.service.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.service.Omissions;
import dev.troupe.service.RejectingFilter;
import dev.troupe.testkit.Builders;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.RecordedEvents;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ForkJoinPool;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A policy whose rules fail allows nothing, and the pods of other policies still start. */
class BadPolicyTest {
    private static final String REJECTED_NETWORK = "10.66.0.0/16";

    private final InMemoryCluster cluster = new InMemoryCluster(InstantSource.system());
    private final RecordedEvents events = new RecordedEvents();
    private final PodPolicyBarrier gate = new PodPolicyBarrier();
    private final RejectingFilter filter = new RejectingFilter(REJECTED_NETWORK);
    private final ActorSystem<NetworkPolicyAgent.Command> agent = ActorSystem.create(
            NetworkPolicyAgent.create(new NetworkPolicyAgent.Parts(
                    "here",
                    "pods0",
                    "",
                    gate,
                    filter,
                    new Omissions("here", cluster, events),
                    cluster,
                    ForkJoinPool.commonPool())),
            "agent");

    @BeforeEach
    void begin() {
        cluster.put(Builders.node("here").label("node-role.kubernetes.io/control-plane", ""));
        cluster.put(policy("shop", "10.1.0.0/16"));
        cluster.put(policy("other", "10.2.0.0/16"));
        assertThat(start("shop", "10.17.1.7")).succeedsWithin(Duration.ofMinutes(1));
    }

    @AfterEach
    void end() {
        agent.terminate();
    }

    private static ObjectNode policy(String namespace, String allowed) {
        return (ObjectNode) Json.read("""
            {"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"namespace": "%s", "name": "guard"},
             "spec": {"podSelector": {}, "policyTypes": ["Ingress"], "ingress": [{"from": [{"ipBlock": {"cidr": "%s"}}]}]}}""".formatted(namespace, allowed));
    }

    private CompletionStage<Void> start(String namespace, String address) {
        StoredObject pod = cluster.create(Builders.pod(namespace, "web").onNode("here"));
        return gate.admit(pod.key(), pod.header().uid(), List.of(address));
    }

    private void assertClosedAlone(String cause) {
        await().untilAsserted(() -> assertThat(events.all())
                .anyMatch(event -> event.regarding().namespace().equals("shop")
                        && event.message().contains("allows nothing: " + cause)));
        assertThat(start("other", "10.17.1.8")).succeedsWithin(Duration.ofMinutes(1));
        String table = filter.table();
        assertThat(table).contains("10.17.1.7 : goto", "10.2.0.0/16 accept").doesNotContain("delete element");
        assertThat(table.substring(Math.max(0, table.lastIndexOf("flush chain"))))
                .doesNotContain("10.1.0.0/16");
    }

    @Test
    void rulesThatNftRejects() {
        cluster.put(policy("shop", REJECTED_NETWORK));
        assertClosedAlone("Could not process rule");

        cluster.put(policy("shop", "10.3.0.0/16"));
        await().until(() -> filter.table().contains("10.3.0.0/16 accept"));
    }

    @Test
    void aProductOfPeersAndPorts() {
        ObjectNode policy = policy("shop", "10.1.0.0/16");
        ObjectNode rule = (ObjectNode) policy.at("/spec/ingress/0");
        for (int i = 0; i < 800; i++) {
            rule.withArray("from")
                    .addObject()
                    .putObject("ipBlock")
                    .put("cidr", "10.9." + i / 256 + "." + i % 256 + "/32");
            rule.withArray("ports").addObject().put("port", "p" + i);
        }
        cluster.put(policy);
        assertClosedAlone("it expands to more than");
    }

    @Test
    void aSelectorThatCannotBeRead() {
        ObjectNode policy = policy("shop", "10.1.0.0/16");
        ((ObjectNode) policy.at("/spec/podSelector"))
                .putArray("matchExpressions")
                .addObject()
                .put("operator", "Odd");
        cluster.put(policy);
        assertClosedAlone("");
    }

    @Test
    void aPodThatCannotBeReadDoesNotStartUnprotected() {
        assertThat(start("other", "no address"))
                .failsWithin(Duration.ofMinutes(1))
                .withThrowableThat()
                .withMessageContaining("the network policies cannot take this pod");
    }
}
