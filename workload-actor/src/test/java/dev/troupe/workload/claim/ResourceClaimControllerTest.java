package dev.troupe.workload.claim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.StopAfter;
import dev.troupe.api.view.PodStatusView;
import dev.troupe.controller.ObjectWriter;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.pod.PodResourceClaims;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.workload.claim.plan.GeneratedClaims;
import dev.troupe.workload.claim.plan.Reservations;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class ResourceClaimControllerTest {
    private static final String FROM_TEMPLATE = "'resourceClaimTemplateName':'t'";
    private static final String SHARED = "'resourceClaimName':'shared'";

    private final ClaimWorld world = new ClaimWorld();
    private final InMemoryCluster cluster = world.cluster;

    @AfterEach
    void stop() {
        world.testKit.shutdownTestKit();
    }

    private void start() {
        world.testKit.spawn(ResourceClaimController.create(world.context));
    }

    private StoredObject template() {
        return world.create("ResourceClaimTemplate", "t", """
                {'metadata':{'labels':{'a':'b'}},'spec':{'devices':{'requests':[{'name':'r','exactly':{'deviceClassName':'gpu'}}]}}}""");
    }

    private StoredObject generated(StoredObject pod) {
        await().until(() ->
                !PodResourceClaims.names(cluster.existing(pod.key()).asPod()).isEmpty());
        assertThat(cluster.committed(Resources.RESOURCE_CLAIMS)).hasSize(1);
        return cluster.committed(Resources.RESOURCE_CLAIMS).getFirst();
    }

    private void finish(StoredObject pod) {
        cluster.edit(pod.key(), tree -> Json.child(tree, "status").put("phase", "Succeeded"));
    }

    private List<String> users(StoredObject claim) {
        return Reservations.pods(cluster.existing(claim.key())).stream()
                .map(user -> user.key().name())
                .toList();
    }

    @Test
    void makesAClaimWhenTheTemplateComesAndDeletesItWhenThePodEnds() {
        start();
        StoredObject pod = world.pod("web", "", FROM_TEMPLATE);
        await().untilAsserted(() -> assertThat(world.events.messages("FailedResourceClaimCreation"))
                .anyMatch(message -> message.startsWith("PodResourceClaim gpu: resource claim template \"t\"")));
        template();
        StoredObject claim = generated(pod);
        assertThat(claim.key().name()).matches("web-gpu-[a-z0-9]{5}");
        assertThat(claim.header().labels()).containsEntry("a", "b");
        assertThat(claim.view().at("/spec/devices/requests/0/name").asText()).isEqualTo("r");
        assertThat(PodResourceClaims.names(cluster.existing(pod.key()).asPod()))
                .containsExactly(claim.key().name());

        world.allocate(claim, "", pod);
        finish(pod);
        await().until(() -> cluster.committed(Resources.RESOURCE_CLAIMS).isEmpty());
    }

    @Test
    void findsTheClaimThatItsPredecessorHasMade() {
        StoredObject pod = world.pod("web", "", FROM_TEMPLATE);
        StoredObject made = cluster.create(
                GeneratedClaims.claim(GeneratedClaims.key(pod, "gpu", cluster::find), pod, "gpu", template()));
        start();
        assertThat(generated(pod)).isEqualTo(made);
    }

    @Test
    void avoidsNamesThatAreTakenOrTooLong() {
        StoredObject pod = world.pod("p".repeat(27) + '.' + "p".repeat(35), "", FROM_TEMPLATE);
        String entry = "c".repeat(63);
        String first = GeneratedClaims.key(pod, entry, _ -> Optional.empty()).name();
        assertThat(first).matches("p{27}-c{28}-[a-z0-9]{5}");
        world.create("ResourceClaim", first, "{}");
        assertThat(GeneratedClaims.key(pod, entry, cluster::find).name()).isNotEqualTo(first);
    }

    @Test
    void makesNoClaimThatTheStatusCallsUnnecessary() {
        StoredObject pod = world.pod("web", "", FROM_TEMPLATE);
        template();
        StoredObject without = cluster.edit(
                pod.key(),
                tree -> Json.child(tree, "status")
                        .putArray("resourceClaimStatuses")
                        .addObject()
                        .put("name", "gpu"));
        new ClaimSupply(world.context, writer())
                .to(without)
                .toCompletableFuture()
                .join();
        assertThat(cluster.committed(Resources.RESOURCE_CLAIMS)).isEmpty();
    }

    @Test
    void keepsTheDevicesOfASharedClaimUntilItsLastPodHasEnded() {
        start();
        StoredObject first = world.pod("first", "n1", SHARED);
        StoredObject claim = world.allocate(world.create("ResourceClaim", "shared", "{}"), "", first);
        StoredObject second = world.pod("second", "n1", SHARED);
        await().untilAsserted(() -> assertThat(users(claim)).containsExactly("first", "second"));

        cluster.edit(
                second.key(),
                tree -> Json.child(tree, "metadata")
                        .put("deletionTimestamp", "2020-01-01T00:00:00Z")
                        .put("deletionGracePeriodSeconds", 30));
        cluster.remove(first.key());
        await().untilAsserted(() -> assertThat(users(claim)).containsExactly("second"));
        assertThat(Reservations.isAllocated(cluster.existing(claim.key()))).isTrue();

        cluster.remove(second.key());
        await().until(() ->
                cluster.existing(claim.key()).metadata().finalizers().isEmpty());
        assertThat(cluster.existing(claim.key()).view().path("status")).isEmpty();
    }

    private ObjectWriter writer() {
        return new ObjectWriter(world.context, ResourceClaimController.COMPONENT);
    }

    @Test
    void keepsAPodThatItsViewDoesNotShowYet() {
        cluster.remove(world.pod("web", "", SHARED).key());
        cluster.holdFeed();
        StoredObject pod = world.pod("web", "", SHARED);
        StoredObject claim = world.allocate(world.create("ResourceClaim", "shared", "{}"), "", pod);
        assertThat(cluster.find(pod.key())).isEmpty();
        new ClaimRelease(world.context, writer())
                .of(claim)
                .toCompletableFuture()
                .join();
        assertThat(cluster.existing(claim.key())).isEqualTo(claim);
    }

    @Test
    void aClaimWithoutUsersKeepsItsDevicesUntilItIsDeleted() {
        StoredObject claim = world.allocate(world.create("ResourceClaim", "shared", "{}"), "");
        assertThat(Reservations.release(claim, Set.of())).isEmpty();
        start();
        cluster.delete(claim.key());
        await().until(() -> cluster.committed(Resources.RESOURCE_CLAIMS).isEmpty());
    }

    /** A pod that a scheduler has bound after a fence, with a claim of its own name that is reserved for it. */
    private StoredObject boundAfterFence(String name, String phase) {
        StoredObject pod = world.pod(name, "node-1", "'resourceClaimName':'" + name + "'");
        world.allocate(world.create("ResourceClaim", name, "{}"), "", pod);
        return cluster.edit(pod.key(), tree -> {
            ObjectNode status = Json.child(tree, "status").put("phase", phase);
            Conditions.set(status, "PodScheduled", true, world.clock.instant())
                    .put("lastProbeTime", "2026-01-01T00:00:00Z");
        });
    }

    private void deallocate(String claim) {
        cluster.edit(new ResourceKey(Resources.RESOURCE_CLAIMS, "default", claim), tree -> tree.putObject("status"));
    }

    private PodStatusView status(StoredObject pod) {
        return cluster.existing(pod.key()).asPod().status();
    }

    @Test
    void failsAPodThatWasBoundWhileItsClaimWasDeallocated() {
        StoredObject served = boundAfterFence("served", "Pending");
        StoredObject stranded = boundAfterFence("stranded", "Pending");
        world.create("ResourceClaim", "shared", "{}");
        StoredObject placedByHand = world.pod("by-hand", "node-1", SHARED);
        start();
        deallocate("stranded");
        await().until(() -> status(stranded).phase().equals("Failed"));
        assertThat(status(stranded).reason()).isEqualTo("ResourceClaimLost");
        assertThat(status(stranded).message()).contains("ResourceClaim stranded was deallocated");
        assertThat(status(stranded).condition("DisruptionTarget").isTrue()).isTrue();
        assertThat(List.of(served, placedByHand))
                .noneMatch(pod -> status(pod).condition("DisruptionTarget").exists());
    }

    @Test
    void deletesAStrandedPodThatMayRunInsteadOfCallingItStopped() {
        StoredObject running = boundAfterFence("running", "Running");
        StoredObject exclusive = boundAfterFence("exclusive", "Pending");
        cluster.edit(
                exclusive.key(),
                tree -> tree.withObject("/metadata/annotations").put(StopAfter.ANNOTATION, "never"));
        for (StoredObject pod : List.of(running, exclusive)) {
            cluster.edit(
                    pod.key(), tree -> tree.withArray("/metadata/finalizers").add("example.com/keep"));
            deallocate(pod.key().name());
        }
        start();
        for (StoredObject pod : List.of(running, exclusive)) {
            await().until(() -> cluster.existing(pod.key()).header().terminating());
            assertThat(status(pod).isFinished()).isFalse();
        }
    }
}
