package dev.troupe.apicommands.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.protocol.node.NodeChaosState;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MachineRulesTest {
    private static final MachineRules RULES = new MachineRules(Map.of(
            "m1",
            new NodeChaosState(true, 60_000, false, "", true),
            "m2",
            new NodeChaosState(false, 60_000, false, "", true)));

    private static List<String> problems(String fault, String... hit) {
        ChaosScenario scenario = Scenarios.parse(("faults: [{" + fault + "}]"));
        return RULES.problems(scenario.faults().getFirst(), Set.of(hit));
    }

    @Test
    void breaksOnlyNodesThatAllowItAndTheirPods() {
        assertThat(problems("action: pause-node, node: m1", "m1")).isEmpty();
        assertThat(problems("action: delete-pods, namespace: shop", "m1")).isEmpty();
        assertThat(problems("action: delete-pods, namespace: shop", "m1", "m2", "m3"))
                .satisfiesExactly(
                        off -> assertThat(off).startsWith("faults[0]: chaos is not switched on on m2"),
                        silent -> assertThat(silent).contains("m3 does not say"));
    }

    @Test
    void refusesWhatANodeWouldNotEndByItself() {
        assertThat(problems("action: kill-node, node: m1", "m1"))
                .containsExactly("faults[0]: kill-node works only in local clusters");
        assertThat(problems("action: cut-links, node: m1, for: 61s", "m1"))
                .singleElement()
                .asString()
                .contains("must last between 1s and 1m");
    }
}
