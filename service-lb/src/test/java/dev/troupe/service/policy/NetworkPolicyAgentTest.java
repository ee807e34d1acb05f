package dev.troupe.service.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.service.Omissions;
import dev.troupe.service.policy.plan.PolicyTable;
import dev.troupe.service.policy.plan.Sketch;
import dev.troupe.testkit.Builders;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.RecordedEvents;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.ActorSystem;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class NetworkPolicyAgentTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final ResourceKey POD = Sketch.podKey("default", "web");

    private final InMemoryCluster cluster = new InMemoryCluster(InstantSource.system());
    private final RecordedEvents events = new RecordedEvents();
    private final PodPolicyBarrier gate = new PodPolicyBarrier();
    private final List<String> scripts = new CopyOnWriteArrayList<>();
    private final Executor blocking = ForkJoinPool.commonPool();
    private final AtomicInteger refusals = new AtomicInteger();
    private volatile boolean refuses;
    private @Nullable ActorSystem<NetworkPolicyAgent.Command> agent;

    private void begin() {
        agent = ActorSystem.create(
                NetworkPolicyAgent.create(new NetworkPolicyAgent.Parts(
                        "here",
                        "pods0",
                        "",
                        gate,
                        this::apply,
                        new Omissions("here", cluster, events),
                        cluster,
                        blocking)),
                "agent");
    }

    private void apply(String script) throws IOException {
        if (refuses) {
            refusals.incrementAndGet();
            throw new IOException("nft refused the rules");
        }
        scripts.add(script);
    }

    @AfterEach
    void end() {
        if (agent != null) {
            agent.terminate();
        }
    }

    private CompletableFuture<Void> start(String... addresses) {
        String uid = cluster.existing(POD).header().uid();
        return gate.admit(POD, uid, List.of(addresses)).toCompletableFuture();
    }

    @Test
    void tablesThatFailTheirCheckAreWrittenAgain() {
        cluster.create(Sketch.policyObject("default", "deny", "{podSelector: {}}"));
        cluster.create(Builders.pod("default", "web").onNode("here"));
        begin();
        start("10.17.1.7").join();
        scripts.clear();
        refuses = true;
        await("a failed check").until(() -> {
            gate.verifyTables();
            return refusals.get() > 0;
        });

        refuses = false;
        await().until(() ->
                scripts.stream().anyMatch(script -> script.contains("hook forward") && script.contains("10.17.1.7")));
    }

    @Test
    void aPodStartsWhenThePoliciesThatWereThereHoldForIt() {
        cluster.create(Sketch.policyObject("default", "deny", "{podSelector: {}}"));
        cluster.create(Builders.pod("default", "web").onNode("here"));
        CompletableFuture<Void> waiting = start("10.17.1.7");
        refuses = true;
        begin();
        await("its second attempt").until(() -> refusals.get() >= 2);
        assertThat(waiting).isNotDone();
        refuses = false;
        await().atMost(TIMEOUT).until(waiting::isDone);
        assertThat(waiting).isCompleted();
        assertThat(scripts).singleElement().asString().contains("add element ip troupe_policies to_pod { 10.17.1.7 : ");
    }

    @Test
    void theFirstPodWithIpv6StartsWhenOneTransactionProtectsBothAddresses() {
        cluster.create(
                Sketch.policyObject("default", "own", "{podSelector: {}, ingress: [{from: [{podSelector: {}}]}]}"));
        cluster.create(Builders.pod("default", "web").onNode("here"));
        cluster.create(Builders.pod("default", "far").onNode("there"));
        cluster.edit(Sketch.podKey("default", "far"), pod -> pod.set("status", Json.read("""
            {"podIP": "10.17.2.7", "podIPs": [{"ip": "10.17.2.7"}, {"ip": "fd17:0:0:2::7"}]}""")));
        begin();
        start("10.17.1.7").orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
        assertThat(last()).contains("iifname \"pods0\" oifname \"pods0\" drop").doesNotContain("fd17");

        start("10.17.1.8", "fd17:0:0:1::8")
                .orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .join();

        assertThat(last())
                .contains(
                        "add element ip troupe_policies to_pod { 10.17.1.8 : ",
                        "add element ip6 troupe_policies to_pod { fd17:0:0:1::8 : ",
                        "{ fd17:0:0:1::8, fd17:0:0:2::7 }");
    }

    @Test
    void whereNoPolicySelectsAPodNothingIsDone() {
        begin();
        cluster.create(Builders.pod("default", "web").onNode("here"));
        start("10.17.1.7").orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
        assertThat(scripts).containsExactly(PolicyTable.remove());
    }

    /** As static pods are in the feed. */
    @Test
    void aPodWithAnotherKeyIsFoundByItsUidAndDisplacesNoPod() {
        cluster.create(Sketch.policyObject("default", "deny", "{podSelector: {}}"));
        cluster.create(Builders.pod("default", "web").onNode("here"));
        String uid = cluster.create(Builders.pod("default", "web-static").onNode("here"))
                .header()
                .uid();
        begin();
        start("10.17.1.7").orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
        gate.admit(POD, uid, List.of("10.17.1.8"))
                .toCompletableFuture()
                .orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .join();
        assertThat(last())
                .contains("add element ip troupe_policies to_pod { 10.17.1.8 : ")
                .doesNotContain("10.17.1.7");
    }

    @Test
    void aPodThatHasGoneDoesNotWait() {
        begin();
        await().atMost(TIMEOUT).until(() -> !scripts.isEmpty());
        CompletableFuture<Void> gone =
                gate.admit(POD, "uid", List.of("10.17.1.7")).toCompletableFuture();
        await().atMost(TIMEOUT).until(gone::isDone);
        assertThat(gone).isCompleted();
    }

    /** An earlier release may have stored such objects. */
    @Test
    void whatNoRuleCanExpressIsClosedAndStopsNoOther() {
        cluster.create(
                (ObjectNode) Json.read("{\"apiVersion\":\"v1\",\"kind\":\"Node\",\"metadata\":{\"name\":\"here\"}}"));
        cluster.put(Sketch.policyObject(
                "default",
                "odd",
                "{podSelector: {}, ingress: [{from: [{ipBlock: {cidr: 10.0.0.0/8, except: ['10.1.0.0/16"
                        + " accept']}}]}]}"));
        cluster.put(Sketch.policyObject(
                "default", "sound", "{podSelector: {}, ingress: [{from: [{ipBlock: {cidr: 10.2.0.1/16}}]}]}"));
        cluster.create(Builders.pod("default", "web").onNode("here"));
        cluster.create(Builders.pod("default", "liar").onNode("there"));
        cluster.edit(
                Sketch.podKey("default", "liar"),
                pod -> pod.withObject("/status").put("podIP", "10.17.2.7 }\nflush ruleset"));
        begin();
        start("10.17.1.7").orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
        assertThat(last())
                .contains("add element ip troupe_policies to_pod { 10.17.1.7 : ", "ip saddr 10.2.0.0/16 accept")
                .doesNotContain("10.0.0.0", "10.1.0.0", "flush ruleset");
        assertThat(events.messages("LeftOutOfRules"))
                .containsExactlyInAnyOrder(
                        "NetworkPolicy default/odd allows nothing: not a network: 10.1.0.0/16 accept",
                        "Pod default/liar is not updated in the rules: not an IP address: 10.17.2.7 } flush ruleset");
    }

    @Test
    void aPolicyWhoseRowIsDamagedIsolatesItsNamespaceUntilItIsDeleted() {
        ResourceKey policy = new ResourceKey(Resources.NETWORK_POLICIES, "default", "damaged");
        cluster.damage(policy);
        cluster.create(Builders.pod("default", "web").onNode("here"));
        cluster.create(Builders.pod("other", "web").onNode("here"));
        cluster.edit(
                Sketch.podKey("other", "web"), pod -> pod.withObject("/status").put("podIP", "10.17.1.8"));
        begin();

        start("10.17.1.7").orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();

        assertThat(last())
                .contains("troupe_policies to_pod { 10.17.1.7 : ", "troupe_policies from_pod { 10.17.1.7 : ")
                .doesNotContain("10.17.1.8");

        cluster.unreadable().remove(policy);
        await().atMost(TIMEOUT).until(() -> {
            gate.verifyTables();
            return last().equals(PolicyTable.remove());
        });
    }

    @Test
    void followsWhatChanges() {
        begin();
        cluster.create(Builders.pod("default", "web").onNode("here").label("app", "web"));
        cluster.edit(
                POD, pod -> pod.withObject("/status").put("podIP", "10.17.1.7").put("phase", "Running"));
        cluster.create(Sketch.policyObject("default", "deny", "{podSelector: {matchLabels: {app: web}}}"));
        await().atMost(TIMEOUT).until(() -> last().contains("10.17.1.7 . 10.17.1.7"));
        cluster.edit(POD, pod -> pod.withObject("/metadata/labels").put("app", "other"));
        await().atMost(TIMEOUT).until(() -> last().equals(PolicyTable.remove()));
        cluster.edit(POD, pod -> pod.withObject("/metadata/labels").put("app", "web"));
        await().atMost(TIMEOUT).until(() -> last().contains("10.17.1.7 . 10.17.1.7"));
        cluster.edit(POD, pod -> pod.withObject("/status").put("phase", "Succeeded"));
        await().atMost(TIMEOUT).until(() -> last().equals(PolicyTable.remove()));
    }

    private String last() {
        return scripts.isEmpty() ? "" : scripts.getLast();
    }

    @Test
    void followsAPodThatARestorationHasTakenBack() {
        cluster.create(
                Sketch.policyObject("default", "own", "{podSelector: {}, ingress: [{from: [{podSelector: {}}]}]}"));
        cluster.create(Builders.pod("default", "web").onNode("here"));
        ResourceKey far =
                cluster.create(Builders.pod("default", "far").onNode("there")).key();
        StoredObject earlier = cluster.edit(far, pod -> pod.set("status", Json.read("""
            {"podIP": "10.17.2.7", "podIPs": [{"ip": "10.17.2.7"}]}""")));
        cluster.edit(far, pod -> pod.putObject("status"));
        begin();
        start("10.17.1.7").orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();

        cluster.restore(earlier);

        await().atMost(TIMEOUT).until(() -> last().contains("10.17.2.7"));
    }

    @Test
    void forgetsWhatItHasReportedOfADeletedPod() {
        cluster.create(Builders.node("here"));
        cluster.create(Sketch.policyObject("default", "deny", "{podSelector: {}}"));
        begin();
        for (int reports : List.of(1, 2)) {
            cluster.create(Builders.pod("default", "web").onNode("there"));
            cluster.edit(POD, pod -> pod.withObject("/status").put("podIP", "odd"));
            await().atMost(TIMEOUT)
                    .until(() -> events.messages("LeftOutOfRules").size() == reports);
            cluster.erase(POD);
        }
    }
}
