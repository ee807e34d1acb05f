package dev.troupe.placement.device;

import static dev.troupe.placement.device.DeviceObjects.request;
import static dev.troupe.placement.device.DeviceObjects.slice;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.placement.NodeTable;
import dev.troupe.placement.PodInfo;
import dev.troupe.placement.ScalarResourceIndex;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.testkit.Builders;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.ManualClock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DeviceSearchTest {
    private static final String NONE = "cannot allocate all claims";

    private final InMemoryCluster cluster = new InMemoryCluster(new ManualClock());
    private final ScalarResourceIndex names = new ScalarResourceIndex();
    private final NodeTable nodes = new NodeTable(names);
    private int claims;

    @BeforeEach
    void start() {
        nodes.putNode(cluster.create(Builders.node("n1").label("rack", "a")));
        nodes.putNode(cluster.create(Builders.node("n2")));
        add(DeviceObjects.gpuClass(",'config':[{'opaque':{'driver':'gpu.io','parameters':{'from':'class'}}}]"));
    }

    private void add(ObjectNode object) {
        nodes.devices().put(cluster.put(object));
    }

    private DeviceAttempt attempt(String devices) {
        String name = "c" + claims++;
        add(DeviceObjects.claim(name, devices));
        return nodes.devices().begin(PodInfo.of(cluster.create(DeviceObjects.pod(name, name)), names));
    }

    /** Allocates on n1, and keeps the devices. */
    private JsonNode allocate(String devices) {
        DeviceAttempt attempt = attempt(devices);
        assertThat(attempt.reason(nodes, 0)).isEmpty();
        ClaimPlacement.Entry entry =
                attempt.placement(nodes, 0, Instant.EPOCH).claims().getFirst();
        nodes.devices().hold(entry);
        return Objects.requireNonNull(entry.allocation());
    }

    private List<String> devices(String devices) {
        return DeviceObjects.devices(allocate(devices));
    }

    private String refusal(String devices) {
        return attempt(devices).reason(nodes, 0);
    }

    private static String numbered(int count, String format) {
        return IntStream.range(0, count).mapToObj(format::formatted).collect(Collectors.joining(","));
    }

    @Test
    void givesEachDeviceOnceExceptForAdminAccess() {
        add(slice("n1", numbered(3, "{'name':'d%d'}")));
        assertThat(devices(request(",'allocationMode':'All','adminAccess':true")))
                .containsExactly("d0", "d1", "d2");
        assertThat(devices(request(",'count':2"))).containsExactly("d0", "d1");
        assertThat(refusal(request(",'count':2"))).isEqualTo(NONE);
        assertThat(refusal(request(",'allocationMode':'All'"))).isEqualTo(NONE);
        assertThat(attempt(request("")).reason(nodes, 1)).isEqualTo(NONE);
        assertThat(allocate(request(""))).isEqualTo(DeviceObjects.json("""
                {'allocationTimestamp':'1970-01-01T00:00:00Z',
                 'devices':{'results':[{'request':'r','driver':'gpu.io','pool':'n1','device':'d2'}],
                  'config':[{'source':'FromClass','requests':['r'],'opaque':{'driver':'gpu.io','parameters':{'from':'class'}}}]},
                 'nodeSelector':{'nodeSelectorTerms':[{'matchFields':[{'key':'metadata.name','operator':'In','values':['n1']}]}]}}"""));
        assertThat(devices(request(",'adminAccess':true"))).containsExactly("d0");
    }

    @Test
    void usesOnlyTheNewestGenerationWhenItIsCompleteAndValid() {
        add(slice("old", "p", 1, 1, "'allNodes':true,'devices':[{'name':'old'}]"));
        add(slice("a", "p", 2, 2, "'allNodes':true,'devices':[{'name':'a'}]"));
        assertThat(refusal(request(""))).isEqualTo(NONE);
        assertThat(refusal(request(",'allocationMode':'All'")))
                .endsWith("resource pool gpu.io/p is currently being updated");
        add(slice("b", "p", 2, 2, "'allNodes':true,'devices':[{'name':'b'}]"));
        JsonNode allocation = allocate(request(",'allocationMode':'All'"));
        assertThat(DeviceObjects.devices(allocation)).containsExactly("a", "b");
        assertThat(allocation.has("nodeSelector")).isFalse();
        add(slice("c", "p", 3, 2, "'allNodes':true,'devices':[{'name':'twice'}]"));
        add(slice("d", "p", 3, 2, "'allNodes':true,'devices':[{'name':'twice'}]"));
        assertThat(refusal(request(""))).isEqualTo("invalid resource pools were encountered");
    }

    @Test
    void aNodeCannotOutdateOrSpoilThePoolOfAnother() {
        add(slice("n1", numbered(3, "{'name':'d%d'}")));
        add(slice("same", "n1", 1, 1, "'nodeName':'n2','devices':[{'name':'x'}]"));
        assertThat(devices(request(""))).containsExactly("d0");
        add(slice("newer", "n1", 2, 1, "'nodeName':'n2','devices':[{'name':'x'}]"));
        assertThat(devices(request(""))).containsExactly("d1");
        add(slice("partial", "n1", 3, 2, "'nodeName':'n2','devices':[{'name':'x'}]"));
        assertThat(devices(request(""))).containsExactly("d2");
    }

    @Test
    void aPoolCanHaveSlicesOnSeveralNodes() {
        add(slice("a", "p", 1, 2, "'nodeName':'n1','devices':[{'name':'a'}]"));
        assertThat(refusal(request(""))).isEqualTo(NONE);
        add(slice("b", "p", 1, 2, "'nodeName':'n2','devices':[{'name':'b'}]"));
        assertThat(devices(request(""))).containsExactly("a");
    }

    private String refusalOfMany(int count, String devices) {
        String[] many = IntStream.range(0, count).mapToObj(i -> "c" + claims++).toArray(String[]::new);
        for (String name : many) {
            add(DeviceObjects.claim(name, devices));
        }
        return nodes.devices()
                .begin(PodInfo.of(cluster.create(DeviceObjects.pod(many[0], many)), names))
                .reason(nodes, 0);
    }

    @Test
    void manyClaimsOfOnePodDoNotOverflowTheStack() {
        add(slice("n1", "{'name':'shared','allowMultipleAllocations':true}"));
        String full = "'requests':[" + numbered(32, "{'name':'r%d','exactly':{'deviceClassName':'gpu'}}") + ']';
        assertThat(refusalOfMany(200, full)).isEqualTo("cannot allocate more than 256 devices for one pod");
        assertThat(refusalOfMany(8, full)).isEmpty();
    }

    @Test
    void followsTheNodeSelectionOfEachDevice() {
        String rack = "{'nodeSelectorTerms':[{'matchExpressions':[{'key':'rack','operator':'In','values':['a']}]}]}";
        add(slice(
                "s",
                "p",
                1,
                1,
                "'perDeviceNodeSelection':true,'devices':[{'name':'far','nodeName':'n2'},{'name':'rack','nodeSelector':"
                        + rack + "}]"));
        assertThat(attempt(request(",'count':2")).reason(nodes, 1)).isEqualTo(NONE);
        JsonNode allocation = allocate(request(""));
        assertThat(DeviceObjects.devices(allocation)).containsExactly("rack");
        assertThat(allocation.path("nodeSelector")).isEqualTo(DeviceObjects.json(rack));
    }

    @Test
    void goesBackToSatisfyConstraints() {
        add(slice("n1", """
                {'name':'a','attributes':{'numa':{'int':0}}},{'name':'b','attributes':{'numa':{'int':1}}},{'name':'plain'},
                {'name':'c','attributes':{'gpu.io/numa':{'int':1}}},{'name':'d','attributes':{'numa':{'int':2}}},
                {'name':'e','attributes':{'numa':{'int':2}}}"""));
        assertThat(devices(request(",'count':2") + ",'constraints':[{'matchAttribute':'gpu.io/numa'}]"))
                .containsExactly("b", "c");
        String distinct = ",'constraints':[{'distinctAttribute':'gpu.io/numa'}]";
        assertThat(refusal(request(",'count':3") + distinct)).isEqualTo(NONE);
        assertThat(devices(request(",'count':2") + distinct)).containsExactly("a", "d");
    }

    @Test
    void takesTheFirstAlternativeThatFitsWithItsConfiguration() {
        add(slice("n1", "{'name':'a'}"));
        add(slice("n2", "{'name':'a'},{'name':'b'}"));
        String claim = """
                'requests':[{'name':'r','firstAvailable':[{'name':'two','deviceClassName':'gpu','count':2},{'name':'one','deviceClassName':'gpu'}]}],
                'config':[{'requests':['r/two'],'opaque':{'parameters':{'from':'two'}}},{'requests':['r/one'],'opaque':{'parameters':{'from':'one'}}}]""";
        DeviceAttempt attempt = attempt(claim);
        assertThat(List.of(attempt.preference(nodes, 0), attempt.preference(nodes, 1)))
                .containsExactly(7L, 8L);
        JsonNode allocation = allocate(claim);
        assertThat(allocation.at("/devices/results/0/request").asText()).isEqualTo("r/one");
        assertThat(allocation.findValuesAsText("from")).containsExactly("class", "one");
    }

    @Test
    void needsATolerationForATaint() {
        add(slice("n1", "{'name':'a','taints':[{'key':'hot','effect':'NoSchedule'},{'key':'old','effect':'None'}]}"));
        assertThat(refusal(request(""))).isEqualTo(NONE);
        assertThat(allocate(request(",'tolerations':[{'key':'hot','operator':'Exists'}]"))
                        .at("/devices/results/0/tolerations/0/key")
                        .asText())
                .isEqualTo("hot");
    }

    @Test
    void partitionsShareTheirCounters() {
        String needs = "{'name':'%s','consumesCounters':[{'counterSet':'card','counters':{'memory':{'value':'%s'}}}]}";
        add(slice(
                "counters",
                "p",
                1,
                2,
                "'nodeName':'n1','sharedCounters':[{'name':'card','counters':{'memory':{'value':'8Gi'}}}]"));
        add(slice(
                "parts",
                "p",
                1,
                2,
                "'nodeName':'n1','devices':["
                        + String.join(
                                ",",
                                needs.formatted("left", "4Gi"),
                                needs.formatted("whole", "8Gi"),
                                needs.formatted("right", "4Gi"))
                        + ']'));
        assertThat(devices(request(""))).containsExactly("left");
        assertThat(devices(request(""))).containsExactly("right");
        assertThat(refusal(request(""))).isEqualTo(NONE);
    }

    @Test
    void sharesCapacityInTheDriversSteps() {
        add(slice("n1", """
                {'name':'a','allowMultipleAllocations':true,'capacity':{'memory':{'value':'8Gi',
                 'requestPolicy':{'default':'2Gi','validRange':{'min':'2Gi','step':'2Gi'}}}}}"""));
        JsonNode result =
                allocate(request(",'capacity':{'requests':{'memory':'5Gi'}}")).at("/devices/results/0");
        assertThat(result.at("/consumedCapacity/memory").asText()).isEqualTo("6Gi");
        assertThat(result.path("shareID").asText()).hasSize(36);
        assertThat(refusal(request(",'capacity':{'requests':{'memory':'3Gi'}}")))
                .isEqualTo(NONE);
        assertThat(refusal(request(",'capacity':{'requests':{'cores':'1'}}"))).isEqualTo(NONE);
        assertThat(devices(request(""))).containsExactly("a");
        assertThat(refusal(request(""))).isEqualTo(NONE);
    }

    @Test
    void givesUpAHopelessSearchAndLeavesNothingBehind() {
        add(
                slice(
                        "n1",
                        numbered(
                                31,
                                "{'name':'a%1$d','attributes':{'id':{'int':%1$d}}},{'name':'b%1$d','attributes':{'id':{'int':%1$d}}}")));
        DeviceAttempt attempt = attempt(request(",'count':32") + ",'constraints':[{'distinctAttribute':'gpu.io/id'}]");
        assertThat(attempt.reason(nodes, 0)).isEqualTo("timed out trying to allocate devices");
        assertThat(attempt.isExhausted()).isTrue();
        assertThat(devices(request(",'count':32"))).startsWith("a0", "b0");
        assertThat(refusal("'requests':[" + numbered(31, "{'name':'r%d','exactly':{'deviceClassName':'gpu'}}") + ']'))
                .isEqualTo(NONE);
    }

    @Test
    void initContainersUseTheExtendedResourcesOfLaterContainers() {
        String asks = "'resources':{'requests':{'cpu':'1','x.io/gpu':'%d'}}";
        StoredObject pod = cluster.put(Builders.pod("default", "p")
                .with(tree -> tree.set("spec", DeviceObjects.json("""
                {'initContainers':[{'name':'big',%s},{'name':'side','restartPolicy':'Always',%s},{'name':'late',%s}],
                 'containers':[{'name':'main',%s}]}""".formatted(
                                asks.formatted(4), asks.formatted(1), asks.formatted(2), asks.formatted(1))))));
        ExtendedClaim extended = ExtendedClaim.of(pod, Map.of("x.io/gpu", "gpu"), nodes.devices());
        assertThat(extended.claim().wishes().path("requests"))
                .extracting(each -> Json.text(each, "name") + '=' + each.at("/exactly/count"))
                .containsExactly("container-0-request-1=2", "container-1-request-1=1", "container-3-request-1=1");
        assertThat(extended.status().path("requestMappings"))
                .extracting(each -> Json.text(each, "containerName")
                        + ':'
                        + Json.text(each, "requestName").charAt(10))
                .containsExactlyInAnyOrder("side:1", "main:3", "big:1", "big:3", "big:0", "late:3", "late:0");
    }
}
