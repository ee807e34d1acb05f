package dev.troupe.resource.quota;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.api.ApiException;
import dev.troupe.api.Json;
import dev.troupe.api.Kinds;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.object.WriteRequest.PatchType;
import dev.troupe.testkit.ActorTime;
import dev.troupe.testkit.Builders;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.ManualClock;
import dev.troupe.testkit.PodBuilder;
import dev.troupe.testkit.RecordedEvents;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Quotas with the rules of real entities, the real ledger, and several API servers. */
final class QuotasTest {
    private static final Config LOCAL =
            ConfigFactory.parseString("pekko.actor.provider = local").withFallback(ActorTime.config());
    private static final ResourceKey QUOTA = new ResourceKey(Resources.RESOURCE_QUOTAS, "default", "q");

    private final ManualClock clock =
            new ManualClock().driving(time -> ActorTime.of(this.ledger).advance(time));
    private final InMemoryCluster cluster = new InMemoryCluster(clock);
    private final ActorSystem<QuotaCommand> ledger = ActorSystem.create(
            QuotaLedger.create(
                    new Controller.Context(cluster, cluster, new RecordedEvents(), clock),
                    Kinds.builtIn(),
                    () -> Instant.EPOCH),
            "test",
            LOCAL);
    private final List<QuotaClient> servers =
            Stream.generate(this::server).limit(3).toList();

    @AfterEach
    void stop() {
        ledger.terminate();
    }

    private QuotaClient server() {
        QuotaCharges charges = new QuotaCharges(ledger, clock);
        charges.connect(ledger.unsafeUpcast());
        return new QuotaClient(cluster, cluster, Kinds.builtIn(), charges);
    }

    private void quota(String spec) {
        cluster.create((ObjectNode) Json.read(("{'apiVersion':'v1','kind':'ResourceQuota','metadata':{'name':'q',"
                        + "'namespace':'default'},'spec':{" + spec + "}}")
                .replace('\'', '"')));
    }

    private WriteOptions options() {
        return WriteOptions.internal("test", clock.instant().plusSeconds(60));
    }

    /** Sends a request through one of the servers; returns the refusal, or null. */
    private @Nullable ApiException write(int server, WriteRequest request) {
        try {
            servers.get(server % servers.size())
                    .write(request)
                    .toCompletableFuture()
                    .join();
            return null;
        } catch (CompletionException e) {
            return (ApiException) e.getCause();
        }
    }

    private @Nullable ApiException create(int server, PodBuilder pod) {
        return write(server, new WriteRequest.Create(pod.key(), pod.tree(), options()));
    }

    private static PodBuilder pod(int number) {
        return Builders.pod("default", "p" + number).request("cpu", "500m");
    }

    private void awaitUsed(String used) {
        clock.pass(Duration.ofSeconds(2));
        assertThat(cluster.existing(QUOTA).tree().at("/status/used").toString()).isEqualTo(used.replace('\'', '"'));
    }

    private List<ApiException> createAtOnce(int count) {
        List<CompletableFuture<@Nullable ApiException>> creates = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            int number = i;
            creates.add(CompletableFuture.supplyAsync(() -> create(number, pod(number))));
        }
        return creates.stream()
                .map(CompletableFuture::join)
                .filter(Objects::nonNull)
                .toList();
    }

    @Test
    void concurrentCreatesFillTheQuotaExactly() {
        quota("'hard':{'pods':'40','requests.cpu':'10'}");
        List<ApiException> refusals = createAtOnce(64);
        assertThat(cluster.committed(Resources.PODS)).hasSize(20);
        assertThat(refusals).hasSize(44).allSatisfy(refusal -> {
            assertThat(refusal.code()).isEqualTo(403);
            assertThat(refusal.text())
                    .endsWith("is forbidden: exceeded quota: q, requested: requests.cpu=500m, used: requests.cpu=10,"
                            + " limited: requests.cpu=10");
        });
        awaitUsed("{'pods':'20','requests.cpu':'10'}");
    }

    @Test
    void aLateFeedLetsNobodyIn() {
        quota("'hard':{'pods':'10'}");
        assertThat(create(0, pod(1000))).isNull();
        cluster.holdFeed();
        CompletableFuture<List<ApiException>> all = CompletableFuture.supplyAsync(() -> createAtOnce(16));
        await().until(() -> cluster.committed(Resources.PODS).size() == 10);
        cluster.releaseFeed();
        assertThat(all.join()).hasSize(7);
        assertThat(cluster.committed(Resources.PODS)).hasSize(10);
    }

    @Test
    void aDeletionMakesRoomAtOnce() {
        quota("'hard':{'pods':'1'}");
        for (int i = 0; i < 50; i++) {
            assertThat(create(i, pod(i))).isNull();
            assertThat(create(i, pod(i + 1))).isNotNull();
            cluster.remove(pod(i).key());
        }
        awaitUsed("{'pods':'0'}");
        create(0, pod(0));
        cluster.edit(pod(0).key(), pod -> Json.child(pod, "status").put("phase", "Succeeded"));
        assertThat(create(1, pod(1))).as("finished pods are free").isNull();
    }

    @Test
    void refusedWritesCostNothing() {
        quota("'hard':{'pods':'2'}");
        assertThat(create(0, pod(0))).isNull();
        for (int i = 0; i < 5; i++) {
            assertThat(Objects.requireNonNull(create(i, pod(0))).reason()).isEqualTo("AlreadyExists");
        }
        PodBuilder invalid = pod(1).with(pod -> Json.child(pod, "spec").put("restartPolicy", "Maybe"));
        assertThat(Objects.requireNonNull(create(0, invalid)).code()).isEqualTo(422);
        assertThat(create(1, pod(2))).isNull();
        assertThat(Objects.requireNonNull(create(0, invalid)).code())
                .as("an invalid object is reported first")
                .isEqualTo(422);
    }

    @Test
    void theStatusFollowsTheSpec() {
        quota("'hard':{'pods':'1'}");
        awaitUsed("{'pods':'0'}");
        cluster.edit(
                QUOTA,
                quota -> Json.child(Json.child(quota, "spec"), "hard")
                        .put("pods", "2")
                        .put("configmaps", "3"));
        awaitUsed("{'configmaps':'0','pods':'0'}");
        long head = cluster.head();
        clock.pass(Duration.ofMinutes(1));
        assertThat(cluster.head()).as("nothing is written without a change").isEqualTo(head);
        assertThat(cluster.existing(QUOTA).tree().at("/status/hard/pods").asText())
                .isEqualTo("2");
    }

    @Test
    void resizesAreChargedToo() {
        quota("'hard':{'requests.cpu':'1'}");
        assertThat(create(0, pod(0))).isNull();
        assertThat(Objects.requireNonNull(resize("1100m")).text())
                .isEqualTo("pods \"p0\" is forbidden: exceeded quota: q, requested: requests.cpu=600m, used:"
                        + " requests.cpu=500m, limited: requests.cpu=1");
        assertThat(resize("1")).isNull();
        assertThat(create(1, pod(1))).isNotNull();
        assertThat(resize("500m")).isNull();
        assertThat(create(1, pod(1))).isNull();
    }

    private @Nullable ApiException resize(String cpu) {
        String patch = "{\"spec\":{\"containers\":[{\"name\":\"main\",\"resources\":{\"requests\":{\"cpu\":\"" + cpu
                + "\"}}}]}}";
        return write(
                0,
                new WriteRequest.Patch(
                        pod(0).key(),
                        "resize",
                        PatchType.STRATEGIC,
                        patch.getBytes(StandardCharsets.UTF_8),
                        options()));
    }
}
