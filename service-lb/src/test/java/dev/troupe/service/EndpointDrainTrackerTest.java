package dev.troupe.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class EndpointDrainTrackerTest {
    private final EndpointDrainTracker rotation = new EndpointDrainTracker();

    private static List<JsonNode> slices(String... uids) {
        ObjectNode slice = Json.object();
        for (String uid : uids) {
            slice.withArray("endpoints").addObject().putObject("targetRef").put("uid", uid);
        }
        return List.of(slice);
    }

    @Test
    void aPodStaysWhileAnySliceHasIt() {
        JsonNode unchanged = slices("a").getFirst();
        rotation.applied("default/one", List.of(unchanged, slices("a", "b").getFirst()));

        rotation.applied("default/one", List.of(unchanged, slices("c").getFirst()));
        assertThat(rotation.left("b").toCompletableFuture()).isDone();
        assertThat(rotation.left("a").toCompletableFuture()).isNotDone();

        rotation.applied("default/one", slices("c"));
        assertThat(rotation.left("a").toCompletableFuture()).isDone();
    }

    @Test
    void whoIsBehindNoServiceNeedNotWait() {
        assertThat(rotation.left("a").toCompletableFuture()).isDone();
    }

    @Test
    void aPodHasLeftWhenTheLastServiceLeadsNobodyThere() {
        rotation.applied("default/one", slices("a", "b"));
        rotation.applied("default/two", slices("a"));
        CompletableFuture<Void> left = rotation.left("a").toCompletableFuture();
        rotation.applied("default/one", slices("b"));
        assertThat(left).isNotDone();
        rotation.applied("default/two", List.of());
        assertThat(left).succeedsWithin(Duration.ofMinutes(1));
        assertThat(rotation.left("a").toCompletableFuture()).isDone();
        assertThat(rotation.left("b").toCompletableFuture()).isNotDone();
    }

    @Test
    void nobodyWaitsForEver() {
        rotation.applied("default/one", slices("a"));
        assertThat(rotation.left("a")).succeedsWithin(Duration.ofMinutes(1));
    }
}
