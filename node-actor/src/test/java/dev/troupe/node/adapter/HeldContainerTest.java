package dev.troupe.node.adapter;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class HeldContainerTest {
    private final AtomicLong nanos = new AtomicLong();
    private final HeldContainer container = new HeldContainer(nanos::get);

    private void pass(Duration time) {
        nanos.addAndGet(time.toNanos());
    }

    @Test
    void outputThatEndsWithTheContainerIsCompleteForASlowClientToo() {
        pass(Duration.ofHours(1));
        assertThat(container.loss()).isEmpty();
        container.exited();
        pass(Duration.ofSeconds(1));
        container.outputEnded();
        pass(Duration.ofHours(1));
        assertThat(container.loss()).isEmpty();
    }

    @Test
    void outputThatOutlastsTheShimMayBeCut() {
        container.exited();
        pass(Duration.ofSeconds(2));
        container.outputEnded();
        assertThat(container.loss().orElseThrow()).contains("may have dropped its last output");
    }
}
