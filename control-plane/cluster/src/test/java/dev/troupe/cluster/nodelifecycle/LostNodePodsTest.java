package dev.troupe.cluster.nodelifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.StopAfter;
import dev.troupe.cluster.nodelifecycle.plan.NodeReachability;
import dev.troupe.controller.ReconcileResult;
import dev.troupe.protocol.node.RestartGrace;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.pod.ExclusivePods;
import dev.troupe.protocol.pod.NodeLost;
import dev.troupe.testkit.Builders;
import dev.troupe.testkit.ManualClock;
import dev.troupe.testkit.PodBuilder;
import dev.troupe.testkit.WorkloadBuilder;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What the loss of nodes does to each kind of pod. */
class LostNodePodsTest extends LifecycleHarness {
    private static final String UNREACHABLE = "node.kubernetes.io/unreachable";

    private final ObjectNode bareSet =
            cluster.put(Builders.replicaSet("default", "bare")).tree();

    private PodBuilder replica(String name, String node) {
        return Builders.pod("default", name)
                .onNode(node)
                .controlledBy(bareSet)
                .ready(ManualClock.START.minusSeconds(60));
    }

    private ObjectNode pod(String name) {
        return cluster.existing(Builders.pod("default", name).key()).tree();
    }

    private boolean isReady(String pod) {
        return Conditions.isTrue(pod(pod), "Ready");
    }

    private boolean isReplaced(String pod) {
        return Conditions.isTrue(pod(pod), NodeLost.CONDITION);
    }

    private List<String> effects(String node) {
        return cluster.existing(Builders.node(node).key()).tree().path("spec").findValuesAsText("effect");
    }

    private PodBuilder withClaim(PodBuilder pod, String claim) {
        pod.spec()
                .withArray("volumes")
                .addObject()
                .put("name", "v")
                .putObject("persistentVolumeClaim")
                .put("claimName", claim);
        return pod;
    }

    private void createLocalVolume() {
        cluster.put((ObjectNode) Json.read("""
            {"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"namespace":"default","name":"local"},
             "spec":{"volumeName":"disk"}}"""));
        cluster.put((ObjectNode) Json.read("""
            {"apiVersion":"v1","kind":"PersistentVolume","metadata":{"name":"disk"},"spec":{"nodeAffinity":{"required":
             {"nodeSelectorTerms":[{"matchExpressions":[{"key":"kubernetes.io/hostname","operator":"In","values":["node-1"]}]}]}}}}"""));
    }

    /** Creates further workers with a replica each, which has the name of its node. */
    private void createWorkers(int last) {
        cluster.create(replica("node-1", "node-1"));
        for (int i = 2; i <= last; i++) {
            cluster.create(node("node-" + i));
            cluster.create(replica("node-" + i, "node-" + i));
        }
        run();
    }

    private void silence(String... nodes) {
        Stream.of(nodes).forEach(node -> silentSince.put(node, clock.instant()));
    }

    private void comeBack(String node) {
        silentSince.remove(node);
        reachability.remove(node);
    }

    @Test
    void replicasLeaveTheirServicesAndAreReplacedButNotDeleted() {
        cluster.create(replica("web", "node-1"));
        lose("node-1");
        assertThat(isReady("web")).isFalse();
        assertThat(isReplaced("web")).isTrue();
        fenced.put("node-1", clock.instant());
        pass(600);
        assertThat(pod("web").at("/metadata/deletionTimestamp").isMissingNode()).isTrue();
    }

    @Test
    void podsThatMustWaitForTheirNodeGetNoReplacement() {
        createLocalVolume();
        List<PodBuilder> waiting = List.of(
                replica("exclusive", "node-1").annotation(StopAfter.ANNOTATION, "never"),
                replica("tolerant", "node-1").toleration(UNREACHABLE, "Exists", "", "NoExecute"),
                replica("anywhere", "node-1").toleration("", "Exists", "", "NoSchedule"),
                replica("selected", "node-1").nodeSelector("kubernetes.io/hostname", "node-1"),
                withClaim(replica("local", "node-1"), "local"),
                Builders.pod("default", "bare").onNode("node-1").ready(ManualClock.START.minusSeconds(60)));
        waiting.forEach(cluster::create);
        lose("node-1");
        assertThat(waiting)
                .extracting(pod -> pod.key().name())
                .noneMatch(this::isReady)
                .noneMatch(this::isReplaced);
    }

    /** Creates a Deployment with its ReplicaSet and one pod, all of this name. Returns the Deployment's key. */
    private ResourceKey deploy(String name, UnaryOperator<WorkloadBuilder> strategy) {
        StoredObject deployment = cluster.put(strategy.apply(Builders.deployment("default", name)));
        createReplicaUnder(name, deployment.tree());
        return deployment.key();
    }

    private void createReplicaUnder(String name, ObjectNode owner) {
        StoredObject set = cluster.put(Builders.replicaSet("default", name).controlledBy(owner));
        cluster.create(Builders.pod("default", name)
                .label("app", name)
                .onNode("node-1")
                .controlledBy(set.tree())
                .ready(ManualClock.START.minusSeconds(60)));
    }

    private void createService(String namespace, String name, String clusterIp, String selector) {
        cluster.put((ObjectNode) Json.read("""
            {"apiVersion":"v1","kind":"Service","metadata":{"namespace":"%s","name":"%s"},
             "spec":{"clusterIP":"%s","sessionAffinity":"None","selector":{%s}}}""".formatted(namespace, name, clusterIp, selector)));
    }

    @Test
    void aDeploymentWithoutSurgeGetsNoEarlyReplacement() {
        deploy("recreate", WorkloadBuilder::recreate);
        deploy("zero", each -> each.rollingUpdate("0", "1"));
        deploy("zero-percent", each -> each.rollingUpdate("0%", "1"));
        deploy("one", each -> each.rollingUpdate("1", "0"));
        deploy("ten-percent", each -> each.rollingUpdate("10%", "0"));
        lose("node-1");
        pass(60);
        assertThat(List.of("recreate", "zero", "zero-percent", "one", "ten-percent"))
                .noneMatch(this::isReady)
                .filteredOn(this::isReplaced)
                .containsExactly("one", "ten-percent");
    }

    @Test
    void aMemberBehindAHeadlessServiceGetsNoEarlyReplacement() {
        deploy("member", each -> each.rollingUpdate("1", "0"));
        deploy("web", each -> each.rollingUpdate("1", "0"));
        createService("default", "members", "None", "\"app\":\"member\"");
        createService("default", "web", "10.43.0.9", "\"app\":\"web\"");
        createService("default", "manual", "None", "");
        createService("other", "web", "None", "\"app\":\"web\"");
        lose("node-1");
        assertThat(List.of("member", "web")).filteredOn(this::isReplaced).containsExactly("web");
    }

    @Test
    void anOwnerThatIsNotKnownAllowsNoEarlyReplacement() {
        deploy("no-set", each -> each.rollingUpdate("1", "0"));
        cluster.erase(Builders.replicaSet("default", "no-set").key());
        cluster.erase(deploy("no-deployment", each -> each.rollingUpdate("1", "0")));
        cluster.erase(deploy("namesake", WorkloadBuilder::recreate));
        cluster.put(Builders.deployment("default", "namesake").rollingUpdate("1", "0"));
        createReplicaUnder("operated", (ObjectNode) Json.read("""
            {"apiVersion":"example.com/v1","kind":"Rollout","metadata":{"name":"operated","uid":"r"}}"""));
        lose("node-1");
        assertThat(List.of("no-set", "no-deployment", "namesake", "operated"))
                .noneMatch(this::isReady)
                .noneMatch(this::isReplaced);
    }

    @Test
    void aFeedThatLagsAllowsNoEarlyReplacement() {
        deploy("member", each -> each.rollingUpdate("1", "0"));
        ResourceKey member = Builders.pod("default", "member").key();
        createService("default", "members", "None", "\"app\":\"member\"");
        lose("node-1");
        cluster.erase(new ResourceKey(Resources.SERVICES, "default", "members"));

        cluster.holdFeed();
        createService("default", "members", "None", "\"app\":\"member\"");
        CompletionStage<ReconcileResult> decision = controller.reconcile(member);
        cluster.releaseFeed();
        decision.toCompletableFuture().join();
        assertThat(isReplaced("member")).isFalse();
    }

    @Test
    void aWaitingPodIsReplacedWhenItsDeploymentAllowsASurge() {
        ResourceKey deployment = deploy("writer", WorkloadBuilder::recreate);
        lose("node-1");
        assertThat(isReplaced("writer")).isFalse();
        cluster.edit(deployment, tree -> tree.withObject("/spec/strategy").put("type", "RollingUpdate"));
        pass(5);
        assertThat(isReplaced("writer")).isTrue();
    }

    @Test
    void aReportOfTheReturningAgentStandsForAWhile() {
        ResourceKey web = cluster.create(replica("web", "node-1")).key();
        lose("node-1");
        pass(5);
        cluster.edit(web, pod -> PodBuilder.markReady(pod, true, clock.instant()));
        pass(9);
        assertThat(isReady("web")).isTrue();
        pass(2);
        assertThat(isReady("web")).as("no heartbeat has followed").isFalse();
    }

    @Test
    void exclusivePodsAreDeletedOnlyWhenTheyHaveCertainlyStopped() {
        createLocalVolume();
        cluster.create(replica("never", "node-1").annotation(StopAfter.ANNOTATION, "never"));
        cluster.create(replica("later", "node-1").annotation(StopAfter.ANNOTATION, "30s"));
        cluster.create(withClaim(replica("pinned", "node-1"), "local").annotation(ExclusivePods.ANNOTATION, "true"));
        cluster.create(withClaim(replica("unsure", "node-1"), "missing").annotation(ExclusivePods.ANNOTATION, "true"));
        lose("node-1");
        fenced.put("node-1", clock.instant());
        pass(29);
        assertThat(pods()).contains("later");
        pass(2);
        assertThat(pods()).doesNotContain("later");
        assertThat(events.messages("StoppedWithoutLease"))
                .singleElement()
                .asString()
                .contains("node-1", "no lease");
        pass(600);
        assertThat(pods()).contains("never", "pinned", "unsure");
    }

    @Test
    void anOlderAgentIsNotTrustedToKnowTheTime() {
        cluster.edit(NODE, node -> node.withObject("/status").remove("declaredFeatures"));
        cluster.create(replica("later", "node-1").annotation(StopAfter.ANNOTATION, "0s"));
        cluster.create(replica("once", "node-1").annotation(ExclusivePods.ANNOTATION, "true"));
        lose("node-1");
        fenced.put("node-1", clock.instant());
        pass(60);
        assertThat(pods()).contains("later").doesNotContain("once");
    }

    @Test
    void anOlderAgentIsNotTrustedToKnowDays() {
        cluster.edit(
                NODE,
                node -> node.withObject("/status").putArray("declaredFeatures").add("TroupeClusterVersion4"));
        cluster.create(replica("days", "node-1")
                .annotation(StopAfter.ANNOTATION, "0d")
                .annotation(ExclusivePods.ANNOTATION, "true"));
        lose("node-1");
        fenced.put("node-1", clock.instant());
        pass(60);
        assertThat(pods()).contains("days");
    }

    @Test
    void aRestartGraceDelaysTheReplacement() {
        cluster.create(replica("once", "node-1").annotation(ExclusivePods.ANNOTATION, "true"));
        cluster.edit(NODE, node -> node.withObject("/metadata/annotations").put(RestartGrace.ANNOTATION, "2m0s@now"));
        lose("node-1");
        fenced.put("node-1", clock.instant());
        pass(119);
        assertThat(pods()).contains("once");
        pass(2);
        assertThat(pods()).doesNotContain("once");
    }

    @Test
    void outOfServiceIsProofOnlyForANodeThatDoesNotAnswer() {
        cluster.create(replica("never", "node-1").annotation(StopAfter.ANNOTATION, "never"));
        cluster.edit(
                NODE,
                node -> node.withArray("/spec/taints")
                        .addObject()
                        .put("key", "node.kubernetes.io/out-of-service")
                        .put("effect", "NoSchedule"));
        pass(10);
        assertThat(pods()).contains("never");
        lose("node-1");
        assertThat(pods()).doesNotContain("never");
    }

    @Test
    void whenAllWorkersFallSilentAtOnceTheirPodsAreLeftAlone() {
        createWorkers(2);
        cluster.create(replica("once", "node-1").annotation(ExclusivePods.ANNOTATION, "true"));
        silence("node-1", "node-2");
        lose("node-1"); // a moment before the other
        lose("node-2");
        fenced.put("node-1", clock.instant());
        pass(400);
        assertThat(events.messages("FailoverSuspended")).hasSize(2);
        comeBack("node-2");
        pass(15);
        assertThat(effects("node-1")).containsExactly("NoSchedule");
        assertThat(List.of("node-1", "node-2", "once")).allMatch(this::isReady).noneMatch(this::isReplaced);
        pass(10);
        assertThat(isReplaced("node-1")).as("this one is really lost").isTrue();
        assertThat(effects("node-1")).contains("NoExecute");
    }

    @Test
    void theLastWorkerIsLostLikeAnyOther() {
        createWorkers(2);
        lose("node-1");
        pass(60);
        lose("node-2");
        assertThat(isReplaced("node-2")).isTrue();
    }

    @Test
    void whenMostOfAZoneIsSilentItsPodsOnlyLeaveTheirServices() {
        createWorkers(5);
        silence("node-1", "node-2", "node-3");
        List<String> lost = List.of("node-1", "node-2", "node-3");
        lost.forEach(this::lose);
        pass(400);
        assertThat(lost)
                .noneMatch(this::isReady)
                .noneMatch(this::isReplaced)
                .noneMatch(node -> effects(node).contains("NoExecute"));
    }

    @Test
    void aWholeZoneFailsOverToTheOthersOneNodeAtATime() {
        createWorkers(4);
        cluster.edit(
                Builders.node("node-4").key(),
                node -> node.withObject("/metadata/labels").put("topology.kubernetes.io/zone", "b"));
        silence("node-1", "node-2", "node-3");
        List<String> lost = List.of("node-1", "node-2", "node-3");
        lost.forEach(this::lose);
        assertThat(lost).allMatch(this::isReplaced);
        for (int evicting = 1; evicting <= 3; evicting++) {
            pass(1);
            assertThat(lost)
                    .filteredOn(node -> effects(node).contains("NoExecute"))
                    .hasSize(evicting);
            pass(9);
        }
    }

    @Test
    void aControlNodeThatWasAwayJudgesNobody() {
        cluster.create(replica("web", "node-1"));
        reachability.put("node-1", NodeReachability.UNKNOWN);
        pass(10);
        assertThat(isReady("web")).isTrue();
        assertThat(effects("node-1")).isEmpty();
        assertThat(fencing).isEmpty();
    }
}
