package dev.troupe.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.node.adapter.simulated.Behaviour;
import dev.troupe.node.port.ContainerState;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.testkit.PodBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Bugs in an actor, and numbers that are far too large, do not leave a pod or the node unmanaged. */
@SuppressWarnings("NullAway.Init") // JUnit sets the directory, and every test starts its agent first
class NodeAgentFailureTest {
    private static final int HUGE = Integer.MAX_VALUE;

    @TempDir
    Path directory;

    private AgentHarness agent;

    @BeforeEach
    void start() {
        agent = new AgentHarness(directory, Behaviour.IMMEDIATE);
        agent.cluster.create(agent.pod("other"));
        agent.awaitPhase("other", "Running");
    }

    @AfterEach
    void close() {
        agent.close();
    }

    @Test
    void aFailedWorkerIsReplacedAndItsPodRunsOn() throws Exception {
        String other = agent.running("main").id();
        agent.writeFaults.nextThrow("write", 2);
        agent.cluster.create(agent.pod("web"));
        agent.passTimeUntil(
                Duration.ofSeconds(20),
                () -> agent.status("web").path("phase").asText().equals("Running"));
        assertThat(agent.containers()).hasSize(2).anyMatch(c -> c.id().equals(other));
        assertThat(agent.events.messages("ProcessingFailed")).isNotEmpty();
        agent.cluster.delete(AgentHarness.key("web"));
        agent.passTimeUntil(Duration.ofSeconds(35), () -> agent.containers().size() == 1);
    }

    @Test
    void aPodThatGoesWhileItHasNoWorkerIsTakenDown() throws Exception {
        agent.writeFaults.nextThrow("write", 1);
        agent.cluster.create(agent.pod("web"));
        await().until(() -> agent.containers().size() == 2);
        agent.clock.advance(Duration.ofMillis(500));
        agent.settle();
        agent.cluster.remove(AgentHarness.key("web"));
        agent.passTimeUntil(Duration.ofSeconds(40), () -> agent.containers().size() == 1);
    }

    @Test
    void aFailedAgentIsReplacedAdoptsItsPodsAndLeavesNoSubscriptionBehind() throws Exception {
        int subscriptions = agent.subscriptions.open();
        String other = agent.running("main").id();
        agent.runtimeFaults.nextThrow("listPodSandboxes", 1);
        agent.clock.advance(Duration.ofSeconds(10));
        // On a busy machine a reply may arrive too late; the agent stays as it is until time passes.
        await().until(agent::ping, answer -> answer != null && answer.contains("a fault in listPodSandboxes"));
        assertThat(agent.subscriptions.open()).isZero();
        assertThat(agent.runtimeFaults.open()).isZero();
        agent.cluster.create(agent.pod("web"));
        agent.passTimeUntil(
                Duration.ofSeconds(20),
                () -> agent.status("web").path("phase").asText().equals("Running"));
        await().until(() -> "".equals(agent.ping()));
        assertThat(agent.subscriptions.open()).isEqualTo(subscriptions);
        assertThat(agent.containers()).hasSize(2).anyMatch(c -> c.id().equals(other));
    }

    /** Another program adds a condition, and the agent writes the status before it knows. */
    @Test
    void conditionsOfOthersStayAlsoIfBothWriteAtOnce() {
        agent.cluster.holdFeed();
        agent.cluster.edit(
                AgentHarness.key("other"),
                tree -> ((ObjectNode) tree.get("status"))
                        .withArray("conditions")
                        .addObject()
                        .put("type", "example.org/gate")
                        .put("status", "True"));
        String first = agent.running("main").id();
        agent.runtime.stopContainer(first, Duration.ZERO).toCompletableFuture().join();
        await().until(() -> agent.runs("main") && !agent.running("main").id().equals(first));
        agent.settle();
        agent.cluster.releaseFeed();
        agent.awaitStatus(
                "other",
                status -> status.at("/containerStatuses/0/restartCount").asInt() == 1
                        && Conditions.isTrue(
                                agent.cluster
                                        .existing(AgentHarness.key("other"))
                                        .tree(),
                                "Ready"));
        assertThat(agent.status("other").path("conditions").findValuesAsText("type"))
                .contains("example.org/gate");
    }

    @Test
    void aFailedRegistrationBeginsAnew() throws Exception {
        ResourceKey node = ResourceKey.clusterScoped("nodes", AgentHarness.NODE);
        await().until(() -> agent.ready.isDone());
        agent.runtimeFaults.nextThrow("status", 1);
        agent.clock.advance(Duration.ofSeconds(10));
        agent.settle();
        agent.cluster.edit(node, tree -> ((ObjectNode) tree.get("status")).remove("capacity"));
        agent.passTimeUntil(
                Duration.ofSeconds(30),
                () -> agent.cluster.existing(node).tree().at("/status/capacity").has("cpu"));
    }

    @Test
    void isReadyOnlyWhenThisRunHasSeenThatItIs() throws Exception {
        await().until(() -> agent.ready.isDone());
        assertThat(agent.ready.join()).isPositive();
        agent.runtime.breakDown("gone");
        agent.restartAgent();
        agent.settle();
        assertThat(agent.ready).isNotDone();
        agent.runtime.mend();
        agent.passTimeUntil(Duration.ofSeconds(20), agent.ready::isDone);
    }

    @Test
    void timesBeyondAllTimersStopNobody() throws Exception {
        PodBuilder pod = agent.pod("web");
        pod.spec().put("activeDeadlineSeconds", HUGE).put("terminationGracePeriodSeconds", Long.MAX_VALUE);
        ObjectNode main = AgentHarness.mainContainer(pod);
        for (String probe : List.of("livenessProbe", "readinessProbe")) {
            main.putObject(probe)
                    .put("initialDelaySeconds", HUGE)
                    .put("periodSeconds", HUGE)
                    .put("timeoutSeconds", HUGE)
                    .putObject("tcpSocket")
                    .put("port", 80);
        }
        agent.cluster.create(pod);
        agent.awaitPhase("web", "Running");
        agent.clock.advance(Duration.ofDays(2));
        agent.settle();
        assertThat(agent.status("web").path("phase").asText()).isEqualTo("Running");
        assertThat(agent.container("web").path("ready").asBoolean()).isFalse();
        assertThat(agent.events.messages("Unhealthy"))
                .as("probes before their time")
                .isEmpty();
        agent.cluster.edit(
                AgentHarness.key("web"),
                tree -> ((ObjectNode) tree.get("metadata"))
                        .put("deletionTimestamp", "9999-12-31T23:59:59Z")
                        .put("deletionGracePeriodSeconds", Long.MAX_VALUE));
        agent.passTimeUntil(
                Duration.ofSeconds(40),
                () -> agent.cluster.find(AgentHarness.key("web")).isEmpty());
    }

    @Test
    void aGraceBeforeAllTimesIsASecond() throws Exception {
        PodBuilder pod = agent.pod("web");
        pod.spec().put("terminationGracePeriodSeconds", Long.MIN_VALUE).put("activeDeadlineSeconds", 5);
        agent.cluster.create(pod);
        agent.awaitPhase("web", "Running");
        agent.passTimeUntil(
                Duration.ofSeconds(40),
                () -> agent.status("web").at("/containerStatuses/0/state").has("terminated"));
        assertThat(agent.status("web").path("reason").asText()).isEqualTo("DeadlineExceeded");
    }

    private static ObjectNode runtimeClass(String name, String handler) {
        ObjectNode runtimeClass =
                Json.object().put("apiVersion", "node.k8s.io/v1").put("kind", "RuntimeClass");
        runtimeClass.putObject("metadata").put("name", name);
        return runtimeClass.put("handler", handler);
    }

    @Test
    void aPodIsRunByTheHandlerOfItsRuntimeClassOrNotAtAll() throws Exception {
        agent.cluster.create(runtimeClass("usual", "default"));
        agent.cluster.create(runtimeClass("sandboxed", "kata"));
        for (String name : new String[] {"usual", "sandboxed"}) {
            PodBuilder pod = agent.pod(name);
            pod.spec().put("runtimeClassName", name);
            agent.cluster.create(pod);
        }
        agent.awaitPhase("usual", "Running");
        await().until(() -> agent.events
                .messages("FailedCreatePodSandBox")
                .contains("Failed to create pod sandbox: failed to get sandbox runtime: no runtime for \"kata\" is"
                        + " configured"));
        assertThat(agent.status("sandboxed").path("phase").asText()).isEqualTo("Pending");
    }

    @Test
    void aPodThatWantsItsOwnUsersIsNotStartedWithTheHostsOnes() throws Exception {
        PodBuilder pod = agent.pod("web");
        pod.spec().put("hostUsers", false);
        agent.cluster.create(pod);
        await().until(
                        () -> agent.events.messages("FailedCreatePodSandBox").stream()
                                .anyMatch(
                                        text -> text.startsWith(
                                                "Failed to create pod sandbox: can't set `spec.hostUsers: false`, runtime does not support user namespaces")));
        agent.clock.advance(Duration.ofSeconds(30));
        agent.settle();
        assertThat(agent.status("web").path("phase").asText()).isEqualTo("Pending");
        assertThat(agent.containers()).hasSize(1);
        agent.cluster.delete(AgentHarness.key("web"));
        agent.passTimeUntil(
                Duration.ofSeconds(40),
                () -> agent.cluster.find(AgentHarness.key("web")).isEmpty());
    }

    @Test
    void aRunningPodThatCannotBeReadIsNoOrphan() {
        String id = agent.running("main").id();
        agent.stopAgent();
        StoredObject good = agent.cluster.existing(AgentHarness.key("other"));
        ObjectNode pod = good.tree();
        Json.child(pod, "spec").put("priority", "high");
        agent.cluster.restore(StoredObject.of(good.key(), pod).at(good.revision()));
        agent.restartAgent();
        agent.cluster.create(agent.pod("web"));
        agent.awaitPhase("web", "Running");
        agent.clock.advance(Duration.ofMinutes(1));
        agent.settle();

        assertThat(agent.containers()).anyMatch(c -> c.id().equals(id) && c.state() == ContainerState.RUNNING);
        assertThat(agent.events.messages("ProcessingFailed"))
                .singleElement()
                .asString()
                .contains("cannot read");

        agent.cluster.erase(AgentHarness.key("other"));
        await().until(() -> agent.containers().stream().noneMatch(c -> c.id().equals(id)));
    }

    @Test
    void variablesThatDoubleEachOtherFailOnlyTheirContainer() {
        PodBuilder pod = agent.pod("bomb");
        ArrayNode env = AgentHarness.mainContainer(pod).putArray("env");
        env.addObject().put("name", "V0").put("value", "x");
        for (int i = 1; i <= 26; i++) {
            env.addObject().put("name", "V" + i).put("value", "$(V%1$d)$(V%1$d)".formatted(i - 1));
        }
        agent.cluster.create(pod);
        agent.awaitWaiting("bomb", "CreateContainerConfigError");
        assertThat(agent.container("bomb").at("/state/waiting/message").asText())
                .contains("expands to more than");
        agent.cluster.create(agent.pod("web"));
        agent.awaitPhase("web", "Running");
    }
}
