package dev.troupe.workload.claim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.troupe.api.Resources;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.workload.claim.plan.DeviceTaints;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class DeviceTaintEvictionTest {
    private static final Instant ADDED = Instant.parse("1970-01-01T00:00:00Z");
    private static final String SHARED = "'resourceClaimName':'shared'";

    private final ClaimWorld world = new ClaimWorld();
    private final StoredObject claim = world.create("ResourceClaim", "shared", "{}");

    @AfterEach
    void stop() {
        world.testKit.shutdownTestKit();
    }

    private StoredObject slice(String node, int generation, String effect) {
        return world.create("ResourceSlice", node + generation, """
                {'nodeName':'%s','driver':'d','pool':{'name':'p','generation':%d},
                'devices':[{'name':'gpu-0','taints':[{'key':'hot','effect':'%s','timeAdded':'%s'}]}]}""".formatted(node, generation, effect, ADDED));
    }

    private List<String> staying() {
        return world.cluster.committed(Resources.PODS).stream()
                .filter(pod -> !pod.header().terminating())
                .map(pod -> pod.key().name())
                .toList();
    }

    @Test
    void evictsOnlyThePodsOfTheSlicesNodeAndIgnoresOldGenerations() {
        world.allocate(
                claim,
                "",
                world.pod("elsewhere", "n2", SHARED),
                world.pod("recovered", "n3", SHARED),
                world.pod("here", "n1", SHARED));
        slice("n3", 1, "NoExecute");
        slice("n3", 2, "NoSchedule");
        world.testKit.spawn(DeviceTaintEviction.create(world.context));
        slice("n1", 1, "NoExecute");
        await().untilAsserted(() -> assertThat(staying()).containsExactlyInAnyOrder("elsewhere", "recovered"));
        assertThat(world.events.messages("DeviceTaintManagerEviction")).contains("Marking for deletion");
    }

    @Test
    void tolerationsPostponeTheEviction() {
        DeviceTaints taints = DeviceTaints.of(slice("n1", 1, "NoExecute"));
        String exists = "{'operator':'Exists','effect':'NoExecute'";
        assertThat(taints.deadline(claim)).isEmpty();
        assertThat(taints.deadline(world.allocate(claim, "{'key':'cold','operator':'Exists'}")))
                .contains(ADDED);
        assertThat(taints.deadline(world.allocate(claim, exists + ",'tolerationSeconds':30}")))
                .contains(ADDED.plusSeconds(30));
        assertThat(taints.deadline(world.allocate(claim, exists + "}"))).isEmpty();
    }
}
