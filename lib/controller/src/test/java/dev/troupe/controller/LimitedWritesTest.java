package dev.troupe.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.ApiException;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.object.ObjectClient;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.object.WriteResponse;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LimitedWritesTest implements ObjectClient {
    private static final int MAX_WRITES = LimitedWrites.OWN + LimitedWrites.SHARED;

    private final SequencedMap<String, CompletableFuture<WriteResponse>> underWay = new LinkedHashMap<>();
    private Instant now = Instant.EPOCH;
    private final LimitedWrites limited = new LimitedWrites(this, () -> now);

    @Override
    public CompletionStage<StoredObject> get(ResourceKey key) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<WriteResponse> write(WriteRequest request) {
        return underWay.computeIfAbsent(request.key().name(), _ -> new CompletableFuture<>());
    }

    private List<CompletionStage<WriteResponse>> send(String controller, int writes) {
        return IntStream.range(0, writes)
                .mapToObj(i -> limited.write(new WriteRequest.Create(
                        new ResourceKey("pods", "default", controller + i),
                        Json.object(),
                        WriteOptions.internal(controller, now))))
                .toList();
    }

    /** Returns the newest write afterwards. */
    private String endOldest() {
        underWay.pollFirstEntry().getValue().completeExceptionally(ApiException.internal("on purpose"));
        return underWay.lastEntry().getKey();
    }

    @Test
    void aCrowdLeavesEachControllerItsOwnPlacesAndTakesTurnsForTheRest() {
        List<CompletionStage<WriteResponse>> crowd = send("a", 1000);
        assertThat(underWay).hasSize(MAX_WRITES);
        send("b", 10);
        assertThat(underWay).hasSize(MAX_WRITES + LimitedWrites.OWN);

        assertThat(List.of(endOldest(), endOldest(), endOldest(), endOldest()))
                .containsExactly("a68", "b4", "a69", "b5");
        assertThat(underWay).hasSize(MAX_WRITES + LimitedWrites.OWN);
        assertThat(crowd.getFirst().toCompletableFuture().exceptionNow()).hasMessageContaining("on purpose");
    }

    @Test
    void slowWritesCloseSharedPlacesAndFastOnesOpenThem() {
        send("a", 1000);
        now = now.plusSeconds(1);
        IntStream.range(0, MAX_WRITES).forEach(_ -> endOldest());
        assertThat(underWay).hasSize(LimitedWrites.OWN + LimitedWrites.LEAST_SHARED);

        IntStream.range(0, MAX_WRITES).forEach(_ -> endOldest());
        assertThat(underWay).hasSize(MAX_WRITES);
    }

    @Test
    void writesThatHaveWaitedForHalfOfTheirTimeAreNotSent() {
        List<CompletionStage<WriteResponse>> crowd = send("a", 20_000);
        now = now.plusSeconds(3);

        IntStream.range(1, MAX_WRITES).forEach(_ -> endOldest());

        assertThat(underWay).containsOnlyKeys("a67");
        assertThat(crowd.getLast().toCompletableFuture().exceptionNow()).hasMessageContaining("was not written");
    }
}
