package dev.troupe.workload.claim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.workload.claim.plan.DeviceTaints;
import java.time.Duration;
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

    private ResourceKey rule(String name, String selector, String effect) {
        String spec = "{%s'taint':{'key':'hot','effect':'%s','timeAdded':'%s'}}";
        return world.create("DeviceTaintRule", name, spec.formatted(selector, effect, world.clock.instant()))
                .key();
    }

    private void awaitReport(ResourceKey rule, String report) {
        await().untilAsserted(() -> {
            world.clock.advance(Duration.ofMillis(200));
            JsonNode condition = Conditions.find(world.cluster.existing(rule).view(), "EvictionInProgress");
            assertThat(Json.text(condition, "status")
                            + ' '
                            + Json.text(condition, "reason")
                            + ' '
                            + Json.text(condition, "message"))
                    .startsWith(report);
        });
    }

    @Test
    void aRuleEvictsWhenTheTolerationEndsAndReportsIt() {
        world.allocate(
                claim,
                "{'operator':'Exists','tolerationSeconds':3600}",
                world.pod("a", "n1", SHARED),
                world.pod("b", "n2", SHARED));
        world.testKit.spawn(DeviceTaintEviction.create(world.context));
        ResourceKey rule = rule("all", "'deviceSelector':{},", "NoExecute");
        awaitReport(rule, "True PodsPendingEviction 2 pods need to be evicted in 1 namespace.");
        assertThat(staying()).hasSize(2);
        world.clock.advance(Duration.ofHours(1));
        awaitReport(rule, "False Completed 2 pods evicted since starting the controller.");
        assertThat(staying()).isEmpty();
    }

    @Test
    void otherRulesOnlyReport() {
        world.allocate(claim, "", world.pod("a", "n1", SHARED));
        slice("n1", 1, "None");
        slice("n1", 2, "None");
        ResourceKey dryRun = rule("dry-run", "'deviceSelector':{'driver':'d','pool':'p','device':'gpu-0'},", "None");
        ResourceKey noSelector = rule("no-selector", "", "NoExecute");
        ResourceKey otherPool = rule("other-pool", "'deviceSelector':{'driver':'d','pool':'q'},", "NoExecute");
        ResourceKey noSchedule = rule("no-schedule", "'deviceSelector':{},", "NoSchedule");
        world.testKit.spawn(DeviceTaintEviction.create(world.context));
        awaitReport(
                dryRun,
                "False NoEffect 1 published device selected. 1 allocated device selected. 1 pod would be evicted in 1 namespace if the effect was NoExecute.");
        awaitReport(noSelector, "False NotStarted");
        awaitReport(otherPool, "False NotStarted");
        awaitReport(noSchedule, "False OtherEffect");
        assertThat(staying()).containsExactly("a");

        world.cluster.edit(dryRun, tree -> tree.withObject("/spec/taint").put("effect", "NoExecute"));
        awaitReport(dryRun, "False Completed 1 pod evicted");
        assertThat(staying()).isEmpty();
    }

    @Test
    void aRuleThatWasDeletedBeforeTheStartEvictsNothingThoughTheFeedLags() {
        world.allocate(claim, "", world.pod("a", "n1", SHARED));
        ResourceKey deleted = rule("deleted", "'deviceSelector':{},", "NoExecute");
        world.cluster.holdFeed();
        world.cluster.delete(deleted);
        ResourceKey later = rule("later", "", "NoSchedule");
        world.testKit.spawn(DeviceTaintEviction.create(world.context));
        world.clock.advance(Duration.ofSeconds(1));
        world.cluster.releaseFeed();
        awaitReport(later, "False OtherEffect");
        assertThat(staying()).containsExactly("a");
    }
}
