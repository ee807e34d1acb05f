package dev.troupe.scheduler;

import static dev.troupe.placement.device.DeviceObjects.pod;
import static dev.troupe.placement.device.DeviceObjects.request;
import static dev.troupe.placement.device.DeviceObjects.slice;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.ConfigFactory;
import dev.troupe.api.ApiException;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.placement.device.DeviceObjects;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.pod.PodResourceClaims;
import dev.troupe.testkit.ActorTime;
import dev.troupe.testkit.Builders;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.ManualClock;
import dev.troupe.testkit.RecordedEvents;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DeviceSchedulingTest {
    private final ActorTestKit testKit = ActorTestKit.create(ActorTime.config());
    private final ManualClock clock = new ManualClock().driving(ActorTime.of(testKit.system())::advance);
    private final InMemoryCluster cluster = new InMemoryCluster(clock);
    private final RecordedEvents events = new RecordedEvents();

    @BeforeEach
    void fill() {
        cluster.create(Builders.node("n1"));
        cluster.create(Builders.node("n2"));
        cluster.create(DeviceObjects.gpuClass(",'extendedResourceName':'x.io/gpu'"));
    }

    @AfterEach
    void stop() {
        testKit.shutdownTestKit();
    }

    private void start() {
        testKit.spawn(Scheduler.create(SchedulerSettings.from(ConfigFactory.load()), cluster, cluster, events, clock));
    }

    private ResourceKey claim(String name) {
        return cluster.create(DeviceObjects.claim(name, request(""))).key();
    }

    private JsonNode at(ResourceKey key, String pointer) {
        return cluster.existing(key).tree().at(pointer);
    }

    private List<String> devices(ResourceKey claim) {
        return DeviceObjects.devices(at(claim, "/status/allocation"));
    }

    private String node(ResourceKey pod) {
        return at(pod, "/spec/nodeName").asText();
    }

    private void awaitNode(ResourceKey pod, String node) {
        await().untilAsserted(() -> assertThat(node(pod)).isEqualTo(node));
    }

    private void awaitMessage(ResourceKey pod, String part) {
        await().untilAsserted(() ->
                assertThat(at(pod, "/status/conditions/0/message").asText()).contains(part));
    }

    /** Lets back-offs end while it waits. */
    private void passTimeUntil(Callable<Boolean> condition) {
        await().until(() -> {
            clock.advance(Duration.ofSeconds(1));
            return condition.call();
        });
    }

    private void allocate(ResourceKey claim, String device, String node) {
        cluster.edit(claim, tree -> tree.set("status", DeviceObjects.json("""
                {'allocation':{'devices':{'results':[{'request':'r','driver':'gpu.io','pool':'%2$s','device':'%1$s'}]},
                 'nodeSelector':{'nodeSelectorTerms':[{'matchFields':[{'key':'metadata.name','operator':'In','values':['%2$s']}]}]}}}""".formatted(device, node))));
    }

    @Test
    void podsShareAClaimAndOthersWaitForItsDevice() {
        cluster.create(slice("n2", "{'name':'a'}"));
        ResourceKey shared = claim("shared");
        List<ResourceKey> pods = Stream.of("p1", "p2", "p3")
                .map(name -> cluster.create(pod(name, "shared")).key())
                .toList();
        start();
        pods.forEach(pod -> awaitNode(pod, "n2"));
        assertThat(at(shared, "/status/reservedFor").findValuesAsText("name"))
                .containsExactlyInAnyOrder("p1", "p2", "p3");
        assertThat(at(shared, "/metadata/finalizers/0").asText()).isEqualTo(PodResourceClaims.FINALIZER);
        assertThat(events.messages("FailedScheduling")).isEmpty();

        ResourceKey next = cluster.create(pod("next", "own")).key();
        awaitMessage(next, "0/2 nodes are available: could not find ResourceClaim \"default/own\".");
        ResourceKey own = claim("own");
        awaitMessage(
                next,
                "0/2 nodes are available: 2 cannot allocate all claims. still not schedulable, preemption: 0/2 nodes"
                        + " are available: 2 Preemption is not helpful for scheduling.");
        cluster.edit(shared, tree -> tree.remove("status"));
        passTimeUntil(() -> node(next).equals("n2"));
        assertThat(devices(own)).containsExactly("a");
    }

    @Test
    void givesEachOfAThousandDevicesOnceWhileTheFeedLags() {
        String ten =
                IntStream.range(0, 10).mapToObj("{'name':'d%d'}"::formatted).collect(Collectors.joining(","));
        for (int i = 0; i < 100; i++) {
            cluster.create(Builders.node("m" + i));
            cluster.create(slice("m" + i, ten));
        }
        List<ResourceKey> claims =
                IntStream.range(0, 1000).mapToObj(i -> claim("c" + i)).toList();
        claims.forEach(claim -> cluster.create(pod(claim.name(), claim.name())));
        cluster.refuse(write -> {
            cluster.holdFeed();
            return null;
        });
        start();
        await().until(() -> claims.stream().noneMatch(claim -> devices(claim).isEmpty()));
        assertThat(events.messages("Scheduled"))
                .as("no pod is bound before the feed shows its claim")
                .isEmpty();
        cluster.refuse(write -> null);
        cluster.releaseFeed();
        await().until(() -> events.messages("Scheduled").size() == 1000);
        assertThat(claims.stream().map(claim -> at(claim, "/status/allocation/devices/results/0")))
                .doesNotHaveDuplicates();
        assertThat(events.messages("FailedScheduling")).isEmpty();
    }

    @Test
    void waitsQuietlyForAClaimFromATemplate() {
        cluster.create(slice("n1", "{'name':'a'}"));
        StoredObject pod = cluster.create(pod("p").with(tree -> tree.withArray("/spec/resourceClaims")
                .addObject()
                .put("name", "gpu")
                .put("resourceClaimTemplateName", "t")));
        start();
        awaitNode(
                cluster.create(Builders.pod("default", "witness")
                                .with(tree ->
                                        tree.withObject("/spec/nodeSelector").put("kubernetes.io/hostname", "n2")))
                        .key(),
                "n2");
        ObjectNode made = DeviceObjects.claim("p-gpu", request(""));
        made.withArray("/metadata/ownerReferences")
                .addObject()
                .put("apiVersion", "v1")
                .put("kind", "Pod")
                .put("name", pod.key().name())
                .put("uid", pod.header().uid())
                .put("controller", true);
        cluster.create(made);
        cluster.edit(
                pod.key(),
                tree -> tree.withArray("/status/resourceClaimStatuses")
                        .addObject()
                        .put("name", "gpu")
                        .put("resourceClaimName", "p-gpu"));
        awaitNode(pod.key(), "n1");
        assertThat(events.messages("FailedScheduling")).isEmpty();
    }

    @Test
    void aFailingSelectorKeepsThePodFromAllNodes() {
        cluster.create(slice("n1", "{'name':'a','attributes':{'good':{'bool':true}}}"));
        cluster.create(slice("n2", "{'name':'a'}"));
        cluster.create(DeviceObjects.claim(
                "c", request(",'selectors':[{'cel':{'expression':'device.attributes[`gpu.io`].good'}}]")));
        ResourceKey pod = cluster.create(pod("p", "c")).key();
        start();
        awaitMessage(pod, "claim default/c: selector #0: CEL runtime error: no such key: good");
        assertThat(node(pod)).isEmpty();
    }

    @Test
    void deallocatesAnUnusedClaimThatIsOnTheWrongNode() {
        cluster.create(slice("n1", "{'name':'a'}"));
        ResourceKey claim = claim("c");
        allocate(claim, "gone", "n3");
        ResourceKey pod = cluster.create(pod("p", "c")).key();
        start();
        passTimeUntil(() -> node(pod).equals("n1"));
        assertThat(devices(claim)).containsExactly("a");
    }

    @Test
    void holdsADeviceWhileAWritesResultIsUnknown() {
        cluster.create(slice("n1", "{'name':'a'}"));
        ResourceKey first = claim("first");
        ResourceKey second = claim("second");
        cluster.refuse(write -> write.key().equals(first) && write.subresource().equals("status")
                ? ApiException.timeout("no answer", 1)
                : null);
        ResourceKey unlucky = cluster.create(pod("unlucky", "first")).key();
        start();
        awaitMessage(unlucky, "no answer");
        ResourceKey pod = cluster.create(pod("p", "second")).key();
        awaitMessage(pod, "2 cannot allocate all claims");
        cluster.remove(unlucky);
        clock.advance(Duration.ofSeconds(30));
        passTimeUntil(() -> node(pod).equals("n1"));
        assertThat(devices(second)).containsExactly("a");
    }

    @Test
    void aLateWriteOfAPredecessorLeadsToAnotherDevice() {
        cluster.create(slice("n1", "{'name':'a'},{'name':'b'}"));
        ResourceKey late = claim("late");
        ResourceKey claim = claim("c");
        AtomicBoolean arrived = new AtomicBoolean();
        cluster.refuse(write -> {
            if (write.key().equals(claim) && !arrived.getAndSet(true)) {
                allocate(late, "a", "n1");
            }
            return null;
        });
        ResourceKey pod = cluster.create(pod("p", "c")).key();
        start();
        passTimeUntil(() -> node(pod).equals("n1"));
        assertThat(devices(claim)).containsExactly("b");
        assertThat(events.messages("FailedScheduling"))
                .singleElement()
                .asString()
                .endsWith("device gpu.io/n1/a is allocated to other claims");
    }

    @Test
    void aBindingThatArrivesAfterItsDevicesWereGivenBackFails() {
        cluster.create(slice("n1", "{'name':'a'}"));
        ResourceKey claim = claim("c");
        AtomicReference<WriteRequest> delayed = new AtomicReference<>();
        cluster.refuse(write -> {
            if (!write.subresource().equals("binding")) {
                return null;
            }
            delayed.compareAndSet(null, write);
            return ApiException.timeout("no answer", 1);
        });
        ResourceKey pod = cluster.create(pod("p", "c")).key();
        start();
        await().until(() -> delayed.get() != null);
        assertThat(devices(claim)).containsExactly("a");
        cluster.edit(
                new ResourceKey(Resources.NODES, "", "n1"),
                tree -> tree.withObject("/spec").put("unschedulable", true));
        passTimeUntil(() ->
                devices(claim).isEmpty() && at(claim, "/metadata/finalizers").isEmpty());
        cluster.refuse(write -> null);
        assertThat(cluster.write(Objects.requireNonNull(delayed.get())).toCompletableFuture())
                .isCompletedExceptionally();
        assertThat(node(pod)).isEmpty();
    }

    @Test
    void waitsForBindingConditionsAndStartsOverAfterAFailure() {
        cluster.create(
                slice("n1", "{'name':'a','bindingConditions':['Attached'],'bindingFailureConditions':['Broken']}"));
        ResourceKey claim = claim("c");
        ResourceKey pod = cluster.create(pod("p", "c")).key();
        start();
        await().until(() -> events.messages("BindingConditionsPending").size() == 1);
        report(claim, "Broken");
        awaitMessage(pod, "device binding failed: claim=c");
        passTimeUntil(() -> events.messages("BindingConditionsPending").size() == 2);
        clock.advance(Duration.ofMinutes(11));
        passTimeUntil(() -> events.messages("BindingConditionsPending").size() == 3);
        awaitMessage(pod, "device binding timeout: claim=c");
        assertThat(node(pod)).isEmpty();
        report(claim, "Attached");
        awaitNode(pod, "n1");
    }

    private void report(ResourceKey claim, String condition) {
        cluster.edit(
                claim,
                tree -> tree.withArray("/status/devices")
                        .add(DeviceObjects.json("{'driver':'gpu.io','pool':'n1','device':'a','conditions':[{'type':'"
                                + condition + "','status':'True'}]}")));
    }

    @Test
    void servesAnExtendedResourceFromAClassAndReplacesAHalfMadeClaim() {
        cluster.create(slice("n2", "{'name':'a'},{'name':'b'}"));
        AtomicBoolean refused = new AtomicBoolean();
        cluster.refuse(write -> write.subresource().equals("status") && !refused.getAndSet(true)
                ? ApiException.forbidden(write.key(), "not now")
                : null);
        ResourceKey pod = cluster.put(Builders.pod("default", "p").request("x.io/gpu", "2"))
                .key();
        start();
        passTimeUntil(() -> node(pod).equals("n2"));
        assertThat(cluster.committed(Resources.RESOURCE_CLAIMS)).singleElement().satisfies(claim -> {
            assertThat(devices(claim.key())).containsExactly("a", "b");
            assertThat(at(pod, "/status/extendedResourceClaimStatus/resourceClaimName")
                            .asText())
                    .isEqualTo(claim.key().name())
                    .matches("p-extended-resources-.{5}");
        });
        awaitMessage(
                cluster.put(Builders.pod("default", "q").request("x.io/gpu", "1"))
                        .key(),
                "2 cannot allocate all claims");
    }

    @Test
    void preemptsOnlyWhereTheDevicesAre() {
        cluster.create(slice("n2", "{'name':'a'}"));
        claim("c");
        List<ResourceKey> low = new ArrayList<>();
        for (String node : List.of("n1", "n2")) {
            low.add(cluster.create(Builders.pod("default", "on-" + node)
                            .request("cpu", "3")
                            .with(tree -> tree.withObject("/spec").put("nodeName", node)))
                    .key());
        }
        ResourceKey pod = cluster.create(pod("p", "c")
                        .request("cpu", "3")
                        .with(tree -> tree.withObject("/spec").put("priority", 10)))
                .key();
        start();
        await().until(() -> cluster.existing(low.getLast()).header().terminating());
        cluster.remove(low.getLast());
        passTimeUntil(() -> node(pod).equals("n2"));
        assertThat(cluster.existing(low.getFirst()).header().terminating()).isFalse();
    }

    @Test
    void aPodAvoidsTheDevicesOfATaintRuleUntilItGoes() {
        cluster.create(slice("n2", "{'name':'a'},{'name':'b'}"));
        ResourceKey rule = cluster.create(DeviceObjects.json("""
                {'apiVersion':'resource.k8s.io/v1','kind':'DeviceTaintRule','metadata':{'name':'repair'},
                 'spec':{'deviceSelector':{'device':'a'},'taint':{'key':'repair','effect':'NoSchedule'}}}""")).key();
        ResourceKey first = claim("first");
        start();
        awaitNode(cluster.create(pod("p1", "first")).key(), "n2");
        assertThat(devices(first)).containsExactly("b");

        claim("second");
        ResourceKey waiting = cluster.create(pod("p2", "second")).key();
        awaitMessage(waiting, "cannot allocate all claims");
        cluster.delete(rule);
        awaitNode(waiting, "n2");
    }
}
