package dev.troupe.apiserver.eviction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.api.ApiException;
import dev.troupe.api.Conditions;
import dev.troupe.api.Json;
import dev.troupe.api.Kinds;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.testkit.Builders;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.PodBuilder;
import dev.troupe.testkit.RecordedEvents;
import dev.troupe.workload.disruption.DisruptionController;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.apache.pekko.actor.typed.ActorSystem;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Evictions against a PodDisruptionBudget, with the rules of real entities and the real controller. */
final class EvictionsTest {
    private static final Config LOCAL =
            ConfigFactory.parseString("pekko.actor.provider = local").withFallback(ConfigFactory.defaultReference());
    private static final ResourceKey BUDGET = new ResourceKey(Resources.POD_DISRUPTION_BUDGETS, "default", "web");

    private final InstantSource clock = InstantSource.system();
    private final InMemoryCluster cluster = new InMemoryCluster(clock);
    private final EvictionClient client = new EvictionClient(cluster, cluster);
    private @Nullable ActorSystem<Controller.SelfChanged> controller;

    @AfterEach
    void stop() {
        if (controller != null) {
            controller.terminate();
        }
    }

    private void pod(String name, boolean ready) {
        PodBuilder pod = Builders.pod("default", name).onNode("n");
        pod.label("app", "web");
        ResourceKey key = cluster.create(pod).key();
        cluster.edit(key, tree -> PodBuilder.markReady(tree, ready, Instant.now()));
    }

    private void budget(String name, String spec) {
        cluster.create((ObjectNode) Json.read(("{'apiVersion':'policy/v1','kind':'PodDisruptionBudget','metadata':"
                        + "{'name':'" + name + "','namespace':'default'},'spec':{'selector':{'matchLabels':"
                        + "{'app':'web'}}," + spec + "}}")
                .replace('\'', '"')));
    }

    /** Runs the budget's controller as its entity does. */
    private void control() {
        Controller.Context context = new Controller.Context(cluster, cluster, new RecordedEvents(), clock);
        ActorSystem<Controller.SelfChanged> running =
                ActorSystem.create(new DisruptionController(Kinds.builtIn()).start(BUDGET, context), "test", LOCAL);
        controller = running;
        cluster.subscribe(
                FeedFilter.of(BUDGET.resource()),
                0,
                change -> running.tell(new Controller.SelfChanged(change.object())));
    }

    private @Nullable ApiException evict(String pod) {
        ObjectNode eviction = Json.object().put("apiVersion", "policy/v1").put("kind", "Eviction");
        eviction.putObject("metadata").put("name", pod);
        try {
            client.write(new WriteRequest.Update(
                            new ResourceKey(Resources.PODS, "default", pod),
                            "eviction",
                            eviction,
                            WriteOptions.internal("test", clock.instant())))
                    .toCompletableFuture()
                    .join();
            return null;
        } catch (CompletionException e) {
            return (ApiException) e.getCause();
        }
    }

    private void awaitAllowed(int allowed) {
        await().untilAsserted(() -> assertThat(cluster.existing(BUDGET)
                        .tree()
                        .at("/status/disruptionsAllowed")
                        .asInt(-1))
                .isEqualTo(allowed));
    }

    @Test
    void concurrentEvictionsStayWithinTheBudget() {
        for (int i = 0; i < 20; i++) {
            pod("web-" + i, true);
        }
        budget("web", "'minAvailable':13");
        control();
        awaitAllowed(7);
        List<CompletableFuture<@Nullable ApiException>> evictions = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            String name = "web-" + i;
            evictions.add(CompletableFuture.supplyAsync(() -> evict(name)));
        }
        List<ApiException> refusals = new ArrayList<>();
        for (CompletableFuture<@Nullable ApiException> eviction : evictions) {
            ApiException refusal = eviction.join();
            if (refusal != null) {
                refusals.add(refusal);
            }
        }
        assertThat(refusals).hasSize(13).allSatisfy(refusal -> {
            assertThat(refusal.code()).isEqualTo(429);
            assertThat(refusal.text()).isEqualTo("Cannot evict pod as it would violate the pod's disruption budget.");
            assertThat(refusal.causes())
                    .singleElement()
                    .satisfies(cause -> assertThat(cause.reason()).isEqualTo("DisruptionBudget"));
        });
        List<ObjectNode> evicted = cluster.committed(Resources.PODS).stream()
                .filter(pod -> pod.header().terminating())
                .map(pod -> pod.tree())
                .toList();
        assertThat(evicted)
                .hasSize(7)
                .allSatisfy(pod -> assertThat(Json.text(Conditions.find(pod, "DisruptionTarget"), "reason"))
                        .isEqualTo("EvictionByEvictionAPI"));
        await().untilAsserted(() -> assertThat(
                        cluster.existing(BUDGET).tree().path("status").has("disruptedPods"))
                .isFalse());
        awaitAllowed(0);
        pod("new", true);
        awaitAllowed(1);
        assertThat(evict("new")).isNull();
    }

    @Test
    void aNewBudgetRefusesUntilItsStatusIsKnown() {
        pod("a", true);
        budget("web", "'minAvailable':0");
        ApiException refusal = Objects.requireNonNull(evict("a"));
        assertThat(refusal.causes().getFirst().message())
                .isEqualTo("The disruption budget web is still being processed by the server.");
        assertThat(refusal.retryAfterSeconds()).isEqualTo(10);
    }

    @Test
    void aBudgetWithTooManyUnconfirmedEvictionsNamesItselfAsTheCause() {
        pod("a", true);
        budget("web", "'minAvailable':0");
        cluster.edit(BUDGET, budget -> {
            ObjectNode status =
                    budget.putObject("status").put("observedGeneration", 1).put("disruptionsAllowed", 1);
            for (int i = 0; i <= 2000; i++) {
                Json.child(status, "disruptedPods").put("web-" + i, "2026-01-01T00:00:00Z");
            }
        });
        ApiException refusal = Objects.requireNonNull(evict("a"));
        assertThat(refusal.code()).isEqualTo(403);
        assertThat(refusal.causes())
                .containsExactly(new ApiException.Cause(
                        "DisruptionBudget",
                        "The disruption budget web does not allow evicting pods currently: too many pending evictions"
                                + " not confirmed by PDB controller",
                        ""));
    }

    @Test
    void onePodMayHaveOnlyOneBudget() {
        pod("a", true);
        budget("web", "'minAvailable':0");
        budget("other", "'minAvailable':0");
        ApiException refusal = Objects.requireNonNull(evict("a"));
        assertThat(refusal.code()).isEqualTo(500);
        assertThat(refusal.text())
                .isEqualTo("This pod has more than one PodDisruptionBudget, which the eviction subresource does not"
                        + " support.");
    }

    @Test
    void podsThatAreNotReadyFollowThePolicy() {
        pod("a", false);
        pod("b", true);
        budget("web", "'minAvailable':2");
        control();
        awaitAllowed(0);
        ApiException refusal = Objects.requireNonNull(evict("a"));
        assertThat(refusal.causes().getFirst().message())
                .isEqualTo("The disruption budget web needs 2 healthy pods and has 1 currently");
        cluster.edit(BUDGET, budget -> Json.child(budget, "spec").put("unhealthyPodEvictionPolicy", "AlwaysAllow"));
        assertThat(evict("a")).isNull();
        assertThat(evict("b")).as("a healthy one").isNotNull();
    }

    @Test
    void aPodThatDoesNotRunYetNeedsNoPermission() {
        PodBuilder pod = Builders.pod("default", "waiting");
        pod.label("app", "web");
        cluster.create(pod);
        budget("web", "'minAvailable':1");
        assertThat(evict("waiting")).isNull();
        assertThat(cluster.committed(Resources.PODS)).isEmpty();
    }
}
