package dev.troupe.service.bgp;

import static dev.troupe.service.bgp.BgpCluster.V4;
import static dev.troupe.service.bgp.BgpCluster.V6;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.network.BgpPeers;
import dev.troupe.protocol.network.ProxySlices;
import dev.troupe.protocol.node.NodeKeys;
import dev.troupe.protocol.node.NodeLease;
import dev.troupe.protocol.node.ShutdownNotice;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.service.bgp.adapter.BirdProcess;
import dev.troupe.service.bgp.plan.BirdConfig;
import dev.troupe.service.bgp.plan.SessionState;
import dev.troupe.service.bgp.plan.SessionState.Reason;
import dev.troupe.service.bgp.plan.SpeakerPlan;
import dev.troupe.service.loadbalancer.BalancedServices;
import dev.troupe.testkit.ActorTime;
import dev.troupe.testkit.ManualClock;
import dev.troupe.testkit.Metrics;
import dev.troupe.testkit.RecordedEvents;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BgpSpeakerTest {
    private final BgpCluster cluster = new BgpCluster();
    private final AtomicBoolean withdrawn = new AtomicBoolean();

    private SpeakerPlan plan() {
        BalancedServices services = new BalancedServices();
        for (String resource : BalancedServices.RESOURCES) {
            cluster.objects
                    .list(FeedFilter.of(resource))
                    .objects()
                    .forEach(object -> services.changed(new Change(Change.Type.ADDED, object, null)));
        }
        return SpeakerPlan.of(
                cluster.objects.existing(BgpCluster.node(1)).asNode(),
                BgpPeers.of("node-1", cluster.objects).stream()
                        .map(StoredObject::view)
                        .toList(),
                key -> cluster.objects.find(key).map(StoredObject::view),
                services.addresses());
    }

    private List<String> routesAfter(ResourceKey key, Consumer<ObjectNode> change) {
        cluster.objects.edit(key, change);
        return plan().routes().stream().map(Object::toString).toList();
    }

    @Test
    void announcesTheFamiliesOfItsReadyEndpoints() {
        assertThat(routesAfter(BgpCluster.slice(4), _ -> {})).containsExactly(V4, V6);
        assertThat(routesAfter(
                        BgpCluster.slice(4),
                        slice -> slice.withObject("/endpoints/0/conditions").put("ready", false)))
                .containsExactly(V6);
        assertThat(routesAfter(
                        BgpCluster.slice(6),
                        slice -> slice.withObject("/endpoints/0/conditions").put("terminating", true)))
                .isEmpty();
        assertThat(routesAfter(
                        BgpCluster.slice(4),
                        slice -> slice.withArray("endpoints").addObject()))
                .as("an endpoint outside of the cluster")
                .containsExactly(V4);
        assertThat(routesAfter(
                        ResourceKey.clusterScoped(Resources.IP_ADDRESS_POOLS, "routed"),
                        pool -> pool.withObject("/spec").remove("announce")))
                .isEmpty();
    }

    @Test
    void announcesItsProxyWhileTheNodeIsNotReady() {
        assertThat(routesAfter(BgpCluster.slice(4), slice -> {
                    slice.withObject("/metadata/labels").put(ProxySlices.MANAGER_LABEL, ProxySlices.GATEWAY_MANAGER);
                    slice.withObject("/endpoints/0/conditions").put("ready", false);
                }))
                .containsExactly(V4, V6);
    }

    @Test
    void anExcludedNodeAnnouncesNothing() {
        assertThat(routesAfter(
                        BgpCluster.node(1),
                        node -> node.withObject("/metadata/labels").put(NodeKeys.EXCLUDED_FROM_BALANCERS, "")))
                .isEmpty();
    }

    @Test
    void aNodeThatShutsDownAnnouncesNothing() {
        assertThat(routesAfter(
                        BgpCluster.node(1),
                        node -> node.withArray("/status/conditions")
                                .addObject()
                                .put("type", "Ready")
                                .put("message", ShutdownNotice.MESSAGE)))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"secret\"; passive; #", "secret\n", "secret\\", "secreté", ""})
    void aPasswordCannotChangeTheConfiguration(String password) {
        cluster.secret("router", password);
        cluster.peer("router", "{\"passwordSecretName\": \"router\"}");
        assertThat(plan().sessions()).isEmpty();
        assertThat(plan().refused().values()).extracting(SessionState::reason).containsExactly(Reason.INVALID_PASSWORD);
        assertThat(BirdConfig.of(plan()) + plan()).doesNotContain("secret");
    }

    @Test
    void aPeerThatCannotWorkDoesNotDisturbTheOthers() {
        cluster.objects.edit(
                BgpCluster.node(1), node -> node.withArray("/status/addresses").remove(1));
        cluster.peer("a", "{}");
        cluster.peer("b", "{}");
        cluster.peer("c", "{\"address\": \"fd00::9\"}");
        cluster.peer("d", "{\"passwordSecretName\": \"none\"}");
        assertThat(plan().sessions())
                .singleElement()
                .matches(session -> session.peer().equals("a"));
        assertThat(plan().refused().values())
                .extracting(SessionState::message)
                .containsExactly(
                        "BGPPeer a has the address 10.0.0.9 too",
                        "the node has no IPv6 address from which to reach fd00::9",
                        "there is no Secret kube-system/none");
    }

    @Test
    void aRefusalIsNotHiddenByTheResetsAfterIt() {
        SessionState wrong = new SessionState(Reason.WRONG_AS, "wrong");
        SessionState established = new SessionState(Reason.ESTABLISHED, "");
        assertThat(new SessionState(Reason.PEER_UNREACHABLE, "reset").after(wrong))
                .isEqualTo(wrong);
        assertThat(established.after(wrong)).isEqualTo(established);
    }

    @Test
    void aMissingProgramIsReportedOnceOnTheNodeAndThePeer(@TempDir Path run) {
        ActorTestKit actors = ActorTestKit.create(ActorTime.config());
        try {
            ManualClock clock = new ManualClock(Instant.now()).driving(ActorTime.of(actors.system())::advance);
            actors.spawn(BgpPeerStatusController.create(
                    new Controller.Context(cluster.objects, cluster.objects, new RecordedEvents(), clock)));
            BirdProcess none = new BirdProcess(run, List.of(run), Duration.ofSeconds(1));
            actors.spawn(BgpStarter.create(new BgpSpeaker.Parts(
                    "node-1",
                    none,
                    _ -> {},
                    cluster.objects,
                    cluster.objects,
                    NodeLease.FOREVER,
                    withdrawn::get,
                    clock,
                    Duration.ofMillis(10),
                    Runnable::run)));
            ResourceKey peer = cluster.peer("lonely", "{}");
            clock.pass(Duration.ofMinutes(1));
            assertThat(status(peer).path("reason").asText()).isEqualTo("BirdMissing");
            assertThat(status(peer).path("sessions").asText()).isEqualTo("0/2");
            assertThat(status(peer).at("/conditions/0/message").asText())
                    .startsWith("node-1: the program bird is not installed")
                    .endsWith("(also not working: node-2)");
            assertThat(Metrics.value("troupe_bgp_announced_addresses", "family", "IPv6"))
                    .isEqualTo(1);
            long head = cluster.objects.head();
            clock.pass(Duration.ofMinutes(1));
            assertThat(cluster.objects.head()).isEqualTo(head);

            withdrawn.set(true);
            clock.pass(Duration.ofSeconds(1));
            assertThat(Metrics.value("troupe_bgp_announced_addresses", "family", "IPv6"))
                    .isZero();

            cluster.objects.edit(
                    peer,
                    tree -> tree.withObject("/spec/nodeSelector/matchLabels").put("rack", "none"));
            clock.pass(Duration.ofMinutes(1));
            assertThat(cluster.condition(1, "lonely").exists()).isFalse();
            assertThat(status(peer).at("/conditions/0/reason").asText()).isEqualTo("NoNodeSelected");
        } finally {
            actors.shutdownTestKit();
        }
    }

    private JsonNode status(ResourceKey peer) {
        return cluster.objects.existing(peer).tree().path("status");
    }
}
