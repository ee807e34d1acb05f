package dev.troupe.placement;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.placement.filter.Filter;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.testkit.Builders;
import dev.troupe.testkit.PodBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PreemptionTest {
    private final ScalarResourceIndex names = new ScalarResourceIndex();
    private final NodeTable nodes = new NodeTable(names);
    private final DisruptionBudgets budgets = new DisruptionBudgets();
    private final Preemption preemption = new Preemption(Filter.ALL);

    @Test
    void deletesAsFewAndAsUnimportantPodsAsPossible() {
        nodes.putNode(Builders.node("n1").stored());
        nodes.putPod(pod("zero", 0, "1"), "n1");
        nodes.putPod(pod("one", 1, "1"), "n1");
        nodes.putPod(pod("two", 2, "1"), "n1");
        nodes.putPod(pod("nine", 9, "1"), "n1");
        assertThat(victims(pod("new", 5, "2"))).containsExactly("one", "zero");
        assertThat(victims(pod("new", 5, "1"))).containsExactly("zero");
        assertThat(victims(pod("new", 5, "4"))).isEmpty();
        assertThat(victims(pod("new", 0, "1"))).isEmpty();
        assertThat(nodes.usedMillicores(0)).as("nothing changes").isEqualTo(4000);
    }

    @Test
    void prefersTheNodeWithTheLeastImportantVictims() {
        for (int i = 0; i < 3; i++) {
            nodes.putNode(Builders.node("n" + i).allocatable("cpu", "1").stored());
            nodes.putPod(pod("p" + i, 3 - i, "1"), "n" + i);
        }
        assertThat(victims(pod("new", 5, "1"))).containsExactly("p2");
    }

    @Test
    void exceedsABudgetOnlyIfNothingElseHelps() {
        nodes.putNode(Builders.node("n1").allocatable("cpu", "1").stored());
        nodes.putPod(pod("guarded", 0, "1"), "n1");
        budgets.put(budget("guarded", 0));
        assertThat(victims(pod("new", 5, "1"))).containsExactly("guarded");
        nodes.putNode(Builders.node("n2").allocatable("cpu", "1").stored());
        nodes.putPod(pod("free", 3, "1"), "n2");
        assertThat(victims(pod("new", 5, "1"))).containsExactly("free");
        budgets.put(budget("guarded", 1));
        assertThat(victims(pod("new", 5, "1"))).containsExactly("guarded");
    }

    @Test
    void anEarlierReservationIsRespectedByPodsThatAreNotMoreImportant() {
        nodes.putNode(Builders.node("n1").stored());
        Nominations nominations = new Nominations(nodes);
        PodInfo waiting = pod("waiting", 5, "3");
        nominations.put(waiting, "n1");
        assertThat(freeFor(nominations, pod("equal", 5, "1"))).isEqualTo(1000);
        assertThat(freeFor(nominations, pod("above", 6, "1"))).isEqualTo(4000);
        assertThat(freeFor(nominations, waiting)).isEqualTo(4000);
        assertThat(nominations.below(6, "n1")).containsExactly(waiting);
        nominations.remove("waiting");
        assertThat(nodes.usedMillicores(0)).isZero();
        assertThat(nodes.hasPodsBelow(Integer.MAX_VALUE)).isFalse();
    }

    private long freeFor(Nominations nominations, PodInfo pod) {
        nominations.hideFor(pod);
        long free = nodes.allocatableMillicores(0) - nodes.usedMillicores(0);
        nominations.restore();
        return free;
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
    void thePodFitsAfterwardsAndEveryVictimWasNecessary(long seed) {
        Random random = new Random(seed);
        for (int node = 0; node < 8; node++) {
            nodes.putNode(Builders.node("n" + node).stored());
            for (int pod = 0; pod < 8; pod++) {
                String cpu = (1 + random.nextInt(5)) * 100 + "m";
                nodes.putPod(pod("p" + node + "-" + pod, random.nextInt(10), cpu), "n" + node);
            }
        }
        for (int i = 0; i < 50; i++) {
            PodInfo pod = pod("new", random.nextInt(12), (1 + random.nextInt(40)) * 100 + "m");
            Preemption.Plan plan = fits(pod) ? null : preemption.plan(pod, nodes, budgets);
            if (plan == null) {
                continue;
            }
            assertThat(plan.victims()).allMatch(victim -> victim.priority() < pod.priority());
            int place = nodes.placeOf(plan.node());
            plan.victims().forEach(victim -> nodes.removePod(victim.uid()));
            assertThat(fits(pod, place)).isTrue();
            for (PodInfo victim : new ArrayList<>(plan.victims())) {
                nodes.putPod(victim, plan.node());
                assertThat(fits(pod, place)).as("without %s", victim.key()).isFalse();
                nodes.removePod(victim.uid());
            }
            plan.victims().forEach(victim -> nodes.putPod(victim, plan.node()));
        }
    }

    private boolean fits(PodInfo pod) {
        for (int place = 0; place < nodes.size(); place++) {
            if (fits(pod, place)) {
                return true;
            }
        }
        return false;
    }

    private boolean fits(PodInfo pod, int place) {
        return Filter.ALL.stream().allMatch(filter -> filter.prepare(pod, nodes).passes(pod, nodes, place));
    }

    private List<String> victims(PodInfo pod) {
        Preemption.Plan plan = preemption.plan(pod, nodes, budgets);
        return plan == null
                ? List.of()
                : plan.victims().stream().map(victim -> victim.key().name()).toList();
    }

    private PodInfo pod(String name, int priority, String cpu) {
        PodBuilder builder = Builders.pod("default", name).label("app", name).request("cpu", cpu);
        builder.with(tree -> {
            Json.child(tree, "metadata").put("uid", name);
            Json.child(tree, "spec").put("priority", priority);
        });
        return PodInfo.of(builder.stored(), names);
    }

    private static StoredObject budget(String app, int allowed) {
        ObjectNode tree = Json.object().put("apiVersion", "policy/v1").put("kind", "PodDisruptionBudget");
        tree.putObject("metadata").put("namespace", "default").put("name", app);
        tree.putObject("spec").putObject("selector").putObject("matchLabels").put("app", app);
        tree.putObject("status").put("disruptionsAllowed", allowed);
        return StoredObject.of(Builders.key(tree), tree);
    }
}
