package dev.troupe.controller;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.object.ObjectClient;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.object.WriteResponse;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.ManualClock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class FutileWritesTest {
    private final ManualClock clock = new ManualClock();
    private final InMemoryCluster cluster = new InMemoryCluster(clock);
    private final ObjectClient client = new FutileWrites(cluster, clock);
    private final ResourceKey key = cluster.create((ObjectNode) Json.read("""
            {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "n1"}}""")).key();

    private CompletableFuture<WriteResponse> label(String manager, String value) {
        ObjectNode patch = Json.object();
        patch.withObject("/metadata/labels").put("a", value);
        return client.write(new WriteRequest.Patch(
                        key,
                        "",
                        WriteRequest.PatchType.MERGE,
                        Json.write(patch),
                        WriteOptions.internal(manager, clock.instant())))
                .toCompletableFuture();
    }

    @Test
    void onlyTheLoopThatChangesNothingIsSlowed() {
        for (int i = 0; i <= FutileWrites.MAX_REPEATS; i++) {
            assertThat(label("loop", "same")).isCompleted();
        }
        long start = System.nanoTime();
        label("loop", "same").join();
        label("loop", "same").join();

        assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(Duration.ofMillis(300));
        assertThat(label("other", "same")).isCompleted();
        assertThat(label("loop", "new")).isCompleted();
    }

    @Test
    void manyTokensOfOneAccountAreNoLoop() {
        ObjectClient tokens = new FutileWrites(
                new ObjectClient() {
                    @Override
                    public CompletionStage<StoredObject> get(ResourceKey account) {
                        return cluster.get(account);
                    }

                    @Override
                    public CompletionStage<WriteResponse> write(WriteRequest request) {
                        return get(key).thenApply(found ->
                                new WriteResponse(found.at(0), WriteResponse.Outcome.CREATED, List.of()));
                    }
                },
                clock);
        for (int i = 0; i < 3 * FutileWrites.MAX_REPEATS; i++) {
            assertThat(tokens.write(new WriteRequest.Update(
                            key, "token", Json.object(), WriteOptions.internal("kubelet", clock.instant()))))
                    .isCompleted();
        }
    }

    @Test
    void aWriterThatRestsIsNoLoop() {
        for (int i = 0; i < 3 * FutileWrites.MAX_REPEATS; i++) {
            assertThat(label("timer", "same")).isCompleted();
            clock.advance(Duration.ofSeconds(1));
        }
    }
}
