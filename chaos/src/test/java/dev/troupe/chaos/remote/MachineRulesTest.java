package dev.troupe.chaos.remote;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.chaos.fault.FaultTypes;
import dev.troupe.chaos.fault.ScheduledFault;
import dev.troupe.chaos.node.NodeChaosState;
import dev.troupe.chaos.scenario.Scenario;
import dev.troupe.chaos.scenario.Scenarios;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MachineRulesTest {
    private static final MachineRules RULES = new MachineRules(Map.of(
            "m1",
            new NodeChaosState(true, 60_000, false, "", FaultTypes.names()),
            "m2",
            new NodeChaosState(false, 60_000, false, "", FaultTypes.names())));

    private static List<String> problems(String fault, String... hit) {
        Scenario scenario = Scenarios.parse(("faults: [{" + fault + "}]"));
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
    void aNodeGetsNoFaultThatItDoesNotKnow() {
        JsonNode answer = Json.read("""
                {"enabled": true, "longestMillis": 60000, "broken": false, "failure": "", "faults": ["crash-node"]}""");
        MachineRules rules = new MachineRules(Map.of("m1", Json.as(answer, NodeChaosState.class)));
        List<ScheduledFault> faults = Scenarios.parse(
                        "faults: [{action: drain-node, node: m1}, {action: pause-node, node: m1}]")
                .faults();

        assertThat(rules.problems(faults.getFirst(), Set.of("m1"))).isEmpty();
        assertThat(rules.problems(faults.getLast(), Set.of("m1")))
                .singleElement()
                .asString()
                .contains("m1 has an older version");
    }

    @Test
    void aPowerCutNeedsTheUsersCommands() {
        List<ScheduledFault> faults = Scenarios.parse("""
                faults:
                - {action: kill-node, node: m1}
                - {action: kill-node, node: m1, power-off: [./off], power-on: [./on], torn-writes: true}
                - {action: kill-node, node: m1, power-off: [./off], power-on: [./on], for: 1h}
                """).faults();

        assertThat(MachineRules.problemOnMachines(faults.get(0)).orElseThrow()).contains("add power-off: [PROGRAM");
        assertThat(MachineRules.problemOnMachines(faults.get(1)).orElseThrow())
                .startsWith("torn-writes works only in local");
        assertThat(MachineRules.problemOnMachines(faults.get(2))).isEmpty();
        assertThat(RULES.problems(faults.get(2), Set.of("m1"))).isEmpty();
        assertThat(RULES.problems(faults.get(2), Set.of("m2")))
                .singleElement()
                .asString()
                .contains("not switched on");
    }

    @Test
    void refusesWhatANodeWouldNotEndByItself() {
        assertThat(MachineRules.problemOnMachines(Scenarios.parse("faults: [{action: fill-disk}]")
                        .faults()
                        .getFirst()))
                .contains("fill-disk works only in local clusters");
        assertThat(problems("action: cut-links, node: m1, for: 61s", "m1"))
                .singleElement()
                .asString()
                .contains("must last between 1s and 1m");
    }
}
