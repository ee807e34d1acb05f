package dev.troupe.node.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ImagePullsTest {
    private final ImagePulls pulls = new ImagePulls(2, Runnable::run);
    private final Map<String, CompletableFuture<String>> started = new LinkedHashMap<>();

    private CompletableFuture<String> pull(String pod) {
        return pull(pod, "image-of-" + pod);
    }

    private CompletableFuture<String> pull(String pod, String image) {
        return pulls.run(
                        pulls.need(pod, "c", image), () -> started.computeIfAbsent(pod, _ -> new CompletableFuture<>()))
                .toCompletableFuture();
    }

    @Test
    void oneImageLeavesATurnForOthers() {
        pull("a", "silent");
        pull("b", "silent");
        pull("c", "other");
        assertThat(started.keySet()).containsExactly("a", "c");

        Objects.requireNonNull(started.get("a")).complete("ref");
        assertThat(started.keySet()).containsExactly("a", "c", "b");
    }

    @Test
    void furtherPullsWaitInOrderHoweverTheRunningOnesEnd() {
        List<CompletableFuture<String>> results =
                Stream.of("a", "b", "c", "d", "e", "f").map(this::pull).toList();
        assertThat(started.keySet()).containsExactly("a", "b");

        pulls.endUnneeded("c", null);
        assertThat(results.get(2)).isCancelled();
        Objects.requireNonNull(started.get("a")).complete("ref");
        assertThat(results.getFirst()).isCompletedWithValue("ref");
        assertThat(started.keySet()).containsExactly("a", "b", "d");

        pulls.endUnneeded("b", null);
        assertThat(started.get("b")).isCancelled();
        assertThat(started.keySet()).containsExactly("a", "b", "d", "e");

        Objects.requireNonNull(started.get("d")).completeExceptionally(new IOException("refused"));
        assertThat(results.get(3)).isCompletedExceptionally();
        assertThat(started.keySet()).containsExactly("a", "b", "d", "e", "f");
    }
}
