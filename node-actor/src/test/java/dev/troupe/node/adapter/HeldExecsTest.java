package dev.troupe.node.adapter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.protocol.node.StreamCheck;
import org.junit.jupiter.api.Test;

final class HeldExecsTest {
    private final HeldExecs execs = new HeldExecs();

    @Test
    void streamsMayEndInAnyOrder() {
        StreamCheck first = execs.expect();
        long firstProcess = execs.appeared();
        StreamCheck second = execs.expect();
        execs.finished(execs.appeared());
        execs.finished(firstProcess);
        assertThat(first.loss()).isEmpty();
        assertThat(second.loss()).isEmpty();
    }

    @Test
    void aMissedProcessFailsItsStreamWhileAnotherRuns() {
        StreamCheck running = execs.expect();
        StreamCheck missed = execs.expect();
        long held = execs.appeared();
        execs.appeared();
        assertThat(missed.loss()).isPresent();
        execs.finished(held);
        assertThat(running.loss()).isEmpty();
    }

    @Test
    void aProcessConfirmsOneStreamAndNoLaterOne() {
        StreamCheck first = execs.expect();
        StreamCheck second = execs.expect();
        execs.finished(execs.appeared());
        assertThat(execs.expect().loss()).isPresent();
        assertThat(first.loss()).isEmpty();
        assertThat(second.loss()).isPresent();
    }
}
