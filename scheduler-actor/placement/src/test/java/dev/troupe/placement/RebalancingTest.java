package dev.troupe.placement;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.testkit.Builders;
import dev.troupe.testkit.PodBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RebalancingTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private final Map<ResourceKey, ObjectNode> objects = new TreeMap<>();
    private int serial;

    private ObjectNode put(ObjectNode object) {
        Json.child(object, "metadata").put("uid", "uid-" + serial++);
        objects.put(Builders.key(object), object);
        return object;
    }

    private ObjectNode put(String resource, String json) {
        ObjectNode object = (ObjectNode) Json.read(json.replace('\'', '"'));
        object.put("apiVersion", "v1").put("kind", "Any");
        objects.put(
                new ResourceKey(
                        resource,
                        object.at("/metadata/namespace").asText(),
                        object.at("/metadata/name").asText()),
                object);
        return object;
    }

    private void nodes(String... names) {
        Stream.of(names).forEach(name -> put(Builders.node(name).tree()));
    }

    private PodBuilder pod(ObjectNode owner, String node) {
        String name = owner.at("/metadata/name").asText();
        return Builders.pod("default", name + '-' + serial)
                .label("app", name)
                .controlledBy(owner)
                .onNode(node)
                .phase("Running")
                .ready(START);
    }

    private ObjectNode workload(String name, Consumer<PodBuilder> change, String... nodes) {
        ObjectNode owner =
                put(Builders.replicaSet("default", name).replicas(nodes.length).tree());
        for (String node : nodes) {
            PodBuilder pod = pod(owner, node);
            change.accept(pod);
            put(pod.tree());
        }
        return owner;
    }

    private Rebalancing run() {
        ClusterObjects cluster = (resource, _) -> objects.entrySet().stream()
                .filter(each -> each.getKey().resource().equals(resource))
                .map(each -> StoredObject.of(each.getKey(), each.getValue()))
                .toList();
        return new Rebalancing(cluster, "default-scheduler", Map.of(), Rebalancing.DEFAULT_TIMEOUT);
    }

    private List<String> ways() {
        return run().forecast().moves().stream()
                .map(move -> move.pod().nodeName() + '>' + move.to())
                .toList();
    }

    private static Consumer<PodBuilder> volume(String source) {
        return pod -> pod.spec().putArray("volumes").add(Json.read(("{'name':'v'," + source + '}').replace('\'', '"')));
    }

    @Test
    void spreadsAWorkloadOverANodeThatHasReturned() {
        nodes("a", "b", "c");
        workload("web", volume("'configMap':{'name':'m'}"), "a", "a", "a", "b", "b", "b");
        workload("even", _ -> {}, "a", "b");
        assertThat(ways()).containsExactlyInAnyOrder("a>c", "b>c");
    }

    @Test
    void movesSinglePodsOnlyForAClearDifferenceInLoad() {
        nodes("a", "b");
        workload("small", _ -> {}, "a");
        workload("little", _ -> {}, "a");
        assertThat(ways()).isEmpty();
        workload("big", pod -> pod.request("cpu", "1").annotation(MovablePods.ANNOTATION, "false"), "a");
        assertThat(ways()).containsExactly("a>b", "a>b");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'emptyDir':{}",
                "'hostPath':{'path':'/d'}",
                "'csi':{'driver':'d'}",
                "'persistentVolumeClaim':{'claimName':'none'}"
            })
    void leavesPodsWithDataOnTheirNode(String source) {
        nodes("a", "b");
        workload("web", volume(source), "a", "a");
        assertThat(ways()).isEmpty();
    }

    @Test
    void leavesPodsWithResourceClaims() {
        nodes("a", "b");
        workload(
                "web",
                pod -> pod.with(tree -> tree.withArray("/spec/resourceClaims")
                        .addObject()
                        .put("name", "gpu")
                        .put("resourceClaimName", "c")),
                "a",
                "a");
        assertThat(ways()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"nfs, 1", "hostPath, 0", "local, 0"})
    void looksAtTheVolumeOfAClaim(String type, int moves) {
        nodes("a", "b");
        put(Resources.PERSISTENT_VOLUMES, "{'metadata':{'name':'pv'},'spec':{'" + type + "':{}}}");
        put(
                Resources.PERSISTENT_VOLUME_CLAIMS,
                "{'metadata':{'name':'c','namespace':'default','annotations':"
                        + "{'pv.kubernetes.io/bind-completed':'yes'}},'spec':{'volumeName':'pv'},'status':{'phase':'Bound'}}");
        workload("web", volume("'persistentVolumeClaim':{'claimName':'c'}"), "a", "a");
        assertThat(ways()).hasSize(moves);
    }

    @Test
    void leavesPodsThatWouldNotComeBackElsewhere() {
        nodes("a", "b");
        workload("selects", pod -> pod.nodeSelector("kubernetes.io/hostname", "a"), "a", "a");
        workload("foreign", pod -> pod.spec().put("schedulerName", "other"), "a", "a");
        workload("critical", pod -> pod.spec().put("priority", 2_000_000_000), "a", "a");
        workload("unready", pod -> pod.with(tree -> PodBuilder.markReady(tree, false, null)), "a", "a");
        workload("pinned", _ -> {}, "a", "a").withObject("/spec/template/spec").put("nodeName", "a");
        workload("growing", _ -> {}, "a", "a").withObject("/spec").put("replicas", 3);
        objects.remove(Builders.key(workload("orphans", _ -> {}, "a", "a")));
        ObjectNode set = workload("set", pod -> pod.label("controller-revision-hash", "old"), "a", "a");
        objects.remove(Builders.key(set));
        objects.put(new ResourceKey(Resources.STATEFUL_SETS, "default", "set"), set);
        set.withObject("/status").put("updateRevision", "new");
        assertThat(ways()).isEmpty();
        set.withObject("/status").put("updateRevision", "old");
        assertThat(ways()).containsExactly("a>b");
    }

    @Test
    void usesOnlyNodesThatTakePods() {
        nodes("a");
        put(Builders.node("cordoned").unschedulable().tree());
        put(Builders.node("tainted").taint("t", "", "NoSchedule").tree());
        put(Builders.node("away").condition("Ready", "Unknown").tree());
        workload("web", _ -> {}, "a", "a", "a", "cordoned", "cordoned");
        assertThat(ways()).isEmpty();
    }

    @Test
    void namesWhatABudgetForbids() {
        nodes("a", "b");
        workload("web", _ -> {}, "a", "a");
        put(
                Resources.POD_DISRUPTION_BUDGETS,
                "{'metadata':{'name':'b','namespace':'default'},"
                        + "'spec':{'selector':{'matchLabels':{'app':'web'}}},'status':{'disruptionsAllowed':0}}");
        assertThat(run().next(START))
                .isInstanceOfSatisfying(
                        Rebalancing.Step.Done.class,
                        done -> assertThat(done.held()).hasSize(1));
    }

    @Test
    void stopsWhenAReplacementDoesNotBecomeReady() {
        nodes("a", "b");
        ObjectNode web = workload("web", _ -> {}, "a", "a", "a", "a");
        Rebalancing run = run();
        objects.remove(((Rebalancing.Step.Evict) run.next(START)).move().pod().key());
        PodBuilder.markReady(put(pod(web, "b").tree()), false, null);
        assertThat(run.next(START.plusSeconds(299))).isInstanceOf(Rebalancing.Step.Wait.class);
        assertThat(run.next(START.plusSeconds(300))).isInstanceOf(Rebalancing.Step.Failed.class);
    }

    @Test
    void givesAWorkloadUpWhoseReplacementComesBackOrWhoseEvictionIsRefused() {
        nodes("a", "b");
        ObjectNode web = workload("web", _ -> {}, "a", "a", "a", "a");
        Rebalancing run = run();
        objects.remove(((Rebalancing.Step.Evict) run.next(START)).move().pod().key());
        put(pod(web, "a").tree());
        assertThat(run.next(START)).asString().contains("is Ready on a again");
        assertThat(run.next(START)).isEqualTo(new Rebalancing.Step.Done(List.of()));
        Rebalancing again = run();
        assertThat(again.next(START)).isInstanceOf(Rebalancing.Step.Evict.class);
        again.refused();
        assertThat(again.next(START)).isEqualTo(new Rebalancing.Step.Done(List.of()));
    }

    @Test
    void repeatedRunsComeToRest() {
        for (int seed = 0; seed < 30; seed++) {
            Random random = new Random(seed);
            objects.clear();
            for (int i = 0; i < 4; i++) {
                put(Builders.node("n" + i)
                        .allocatable("cpu", Integer.toString(4 << random.nextInt(3)))
                        .tree());
            }
            for (int i = 0; i < 6; i++) {
                String cpu = 100 * (1 + random.nextInt(5)) + "m";
                String[] nodes = random.ints(1 + random.nextInt(5), 0, 2)
                        .mapToObj(n -> "n" + n)
                        .toArray(String[]::new);
                workload("w" + i, pod -> pod.request("cpu", cpu), nodes);
            }
            assertThat(ways()).as("seed %d", seed).isNotEmpty();
            for (int runs = 0; runs < 3; runs++) {
                run().forecast()
                        .moves()
                        .forEach(move -> Objects.requireNonNull(
                                        objects.get(move.pod().key()))
                                .withObject("/spec")
                                .put("nodeName", move.to()));
            }
            assertThat(ways()).as("seed %d", seed).isEmpty();
        }
    }
}
