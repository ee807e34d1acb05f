package dev.troupe.cluster.nodelifecycle.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.view.NodeView;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;

class NodeHealthPlanTest {
    private static final Instant NOW = Instant.parse("2026-11-25T12:00:00Z");

    private static NodeView node(String ready, String taints) {
        return NodeView.of(tree(ready, taints));
    }

    private static ObjectNode tree(String ready, String taints) {
        return (ObjectNode) Json.read("{\"spec\":{\"taints\":" + taints + "},\"status\":{\"conditions\":["
                + "{\"type\":\"MemoryPressure\",\"status\":\"False\",\"reason\":\"KubeletHasSufficientMemory\"},"
                + "{\"type\":\"Ready\",\"status\":\"" + ready + "\",\"reason\":\"KubeletReady\"}]}}");
    }

    private static List<String> taints(JsonNode patch) {
        return StreamSupport.stream(patch.at("/spec/taints").spliterator(), false)
                .map(taint ->
                        taint.path("key").asText() + ":" + taint.path("effect").asText())
                .toList();
    }

    @Test
    void aNodeThatShutsDownGetsNoPodsAndLosesNone() {
        ObjectNode node = tree("False", "[]");
        ((ObjectNode) node.at("/status/conditions/1")).put("message", "node is shutting down");
        assertThat(taints(Objects.requireNonNull(
                        NodeHealthPlan.taintPatch(NodeView.of(node), "7", NodeReachability.HERE, NOW))))
                .containsExactly("node.kubernetes.io/not-ready:NoSchedule");
    }

    @Test
    void aRetiredNodeGetsNoPodsUntilItIsUpgraded() {
        ObjectNode node = tree("Unknown", "[]");
        node.withObject("/status/nodeInfo").put("kubeletVersion", "v1.36.0-troupe");
        assertThat(taints(Objects.requireNonNull(
                        NodeHealthPlan.taintPatch(NodeView.of(node), "7", NodeReachability.HERE, NOW))))
                .containsExactly("node.kubernetes.io/not-ready:NoSchedule");

        node.withArray("/status/declaredFeatures").add("TroupeClusterVersion7");
        assertThat(NodeHealthPlan.taintPatch(NodeView.of(node), "7", NodeReachability.HERE, NOW))
                .isNull();
    }

    @Test
    void aNodeThatAwaitsItsNetworkPluginLosesNoPods() {
        ObjectNode node = tree("False", "[]");
        ((ObjectNode) node.at("/status/conditions/1")).put("message", NodeView.NO_NETWORK + ": NetworkReady=false");
        assertThat(NodeView.of(node).isWorking()).as("on Troupe's own network").isFalse();
        node.putObject("metadata").putObject("annotations").put(NodeView.FOREIGN_NETWORK, "true");
        node.withArray("/status/conditions")
                .addObject()
                .put("type", "NetworkUnavailable")
                .put("status", "True");
        assertThat(taints(Objects.requireNonNull(
                        NodeHealthPlan.taintPatch(NodeView.of(node), "7", NodeReachability.HERE, NOW))))
                .containsExactly(
                        "node.kubernetes.io/not-ready:NoSchedule", "node.kubernetes.io/network-unavailable:NoSchedule");
        assertThat(Objects.requireNonNull(
                                NodeHealthPlan.statusPatch(NodeView.of(node), NodeReachability.LOST, false, NOW))
                        .at("/status/conditions")
                        .findValuesAsText("status"))
                .as("the plugin's condition stays")
                .containsExactly("Unknown", "Unknown", "True");
    }

    @Test
    void nothingIsKnownOfALostNode() {
        ObjectNode patch = Objects.requireNonNull(
                NodeHealthPlan.statusPatch(node("True", "[]"), NodeReachability.LOST, false, NOW));
        for (JsonNode condition : patch.at("/status/conditions")) {
            assertThat(condition.path("status").asText()).isEqualTo("Unknown");
            assertThat(condition.path("reason").asText()).isEqualTo("NodeStatusUnknown");
            assertThat(condition.path("lastTransitionTime").asText()).isEqualTo("2026-11-25T12:00:00Z");
        }
        ObjectNode told = tree("True", "[]");
        told.set("status", patch.path("status"));
        assertThat(NodeHealthPlan.statusPatch(NodeView.of(told), NodeReachability.LOST, false, NOW))
                .as("twice")
                .isNull();
    }

    @Test
    void aNodeThatIsHereSpeaksForItself() {
        assertThat(NodeHealthPlan.statusPatch(node("Unknown", "[]"), NodeReachability.HERE, false, NOW))
                .isNull();
    }

    @Test
    void lostNodesExpelAndAwayNodesOnlyRefuse() {
        ObjectNode lost = Objects.requireNonNull(
                NodeHealthPlan.taintPatch(node("Unknown", "[]"), "7", NodeReachability.LOST, NOW));
        assertThat(taints(lost))
                .containsExactly(
                        "node.kubernetes.io/unreachable:NoSchedule", "node.kubernetes.io/unreachable:NoExecute");
        assertThat(lost.at("/metadata/resourceVersion").asText()).isEqualTo("7");
        ObjectNode away = Objects.requireNonNull(
                NodeHealthPlan.taintPatch(node("Unknown", "[]"), "7", NodeReachability.AWAY, NOW));
        assertThat(taints(away)).containsExactly("node.kubernetes.io/unreachable:NoSchedule");
    }

    @Test
    void whatOthersTaintedStaysAndTheTimeOfATaintToo() {
        String before = "[{\"key\":\"mine\",\"effect\":\"NoSchedule\"},"
                + "{\"key\":\"node.kubernetes.io/unreachable\",\"effect\":\"NoSchedule\",\"timeAdded\":\"2026-01-01T00:00:00Z\"}]";
        ObjectNode lost = Objects.requireNonNull(
                NodeHealthPlan.taintPatch(node("Unknown", before), "7", NodeReachability.LOST, NOW));
        assertThat(taints(lost))
                .containsExactly(
                        "mine:NoSchedule",
                        "node.kubernetes.io/unreachable:NoSchedule",
                        "node.kubernetes.io/unreachable:NoExecute");
        assertThat(lost.at("/spec/taints/1/timeAdded").asText()).isEqualTo("2026-01-01T00:00:00Z");
        ObjectNode back = Objects.requireNonNull(
                NodeHealthPlan.taintPatch(node("True", before), "8", NodeReachability.HERE, NOW));
        assertThat(taints(back)).containsExactly("mine:NoSchedule");
        assertThat(NodeHealthPlan.taintPatch(node("True", "[{\"key\":\"mine\"}]"), "9", NodeReachability.HERE, NOW))
                .isNull();
    }

    @Test
    void aNodeThatSaysItIsNotReadyExpels() {
        ObjectNode patch =
                Objects.requireNonNull(NodeHealthPlan.taintPatch(node("False", "[]"), "7", NodeReachability.HERE, NOW));
        assertThat(taints(patch))
                .containsExactly("node.kubernetes.io/not-ready:NoSchedule", "node.kubernetes.io/not-ready:NoExecute");
    }
}
