package dev.troupe.node.remote;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RequestQueueTest {
    private final AtomicLong nanos = new AtomicLong();
    private final RequestQueue queue = new RequestQueue(2, nanos::get);
    private final List<CompletableFuture<String>> sent = new ArrayList<>();

    private CompletableFuture<String> send() {
        return queue.send(() -> {
            sent.add(new CompletableFuture<>());
            return sent.getLast();
        });
    }

    @Test
    void aRequestBeginsWhenAnEarlierOneHasEndedInAnyWay() {
        List<CompletableFuture<String>> answers = List.of(send(), send(), send(), send());
        assertThat(sent).hasSize(2);

        sent.get(1).complete("second");
        assertThat(sent).hasSize(3);
        sent.get(0).completeExceptionally(new IllegalStateException());
        sent.get(2).complete("third");

        assertThat(sent).hasSize(4);
        assertThat(answers.get(0)).isCompletedExceptionally();
        assertThat(answers.get(2)).isCompletedWithValue("third");
        assertThat(answers.get(3)).isNotDone();
    }

    @Test
    void aRequestThatHasWaitedTooLongIsNotSent() {
        var _ = List.of(send(), send());
        CompletableFuture<String> stale = send();
        nanos.addAndGet(RequestQueue.LONGEST_WAIT.toNanos());
        CompletableFuture<String> fresh = send();
        nanos.incrementAndGet();

        sent.getFirst().complete("first");
        sent.getLast().complete("fresh");

        assertThat(stale.exceptionNow()).hasMessageContaining("has waited for more than 30 s");
        assertThat(fresh).isCompletedWithValue("fresh");
        assertThat(sent).hasSize(3);
    }

    @Test
    void survivesManyThatFailAtOnce() {
        var _ = List.of(send(), send());
        List<CompletableFuture<String>> answers = new ArrayList<>();
        for (int i = 0; i < 10_000; i++) {
            answers.add(queue.send(() -> CompletableFuture.failedFuture(new IllegalStateException("no control node"))));
        }

        sent.getFirst().complete("first");

        assertThat(answers).allMatch(answer -> answer.exceptionNow() instanceof IllegalStateException);
    }
}
