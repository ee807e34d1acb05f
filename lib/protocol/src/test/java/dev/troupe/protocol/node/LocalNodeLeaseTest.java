package dev.troupe.protocol.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LocalNodeLeaseTest {
    /** Monotonic clocks may start at any value and overflow. */
    @ParameterizedTest
    @ValueSource(longs = {0, 1_000, -1_000, Long.MAX_VALUE - 50, Long.MIN_VALUE})
    void lastsUntilItsEnd(long beginning) {
        AtomicLong clock = new AtomicLong(beginning);
        LocalNodeLease lease = new LocalNodeLease(clock::get);
        assertThat(lease.valid()).as("before any renewal").isFalse();
        lease.extendTo(lease.now() + 100);
        assertThat(lease.valid()).isTrue();
        clock.addAndGet(99);
        assertThat(lease.valid()).isTrue();
        assertThat(lease.leftNanos()).isEqualTo(1);
        clock.addAndGet(1);
        assertThat(lease.valid()).isFalse();
    }

    @Test
    void sumsUpTheTimesWithoutALease() {
        AtomicLong clock = new AtomicLong();
        LocalNodeLease lease = new LocalNodeLease(clock::get);
        lease.extendTo(100);
        clock.set(90);
        lease.extendTo(200);
        assertThat(lease.lapsedNanos()).isZero();
        clock.set(250);
        lease.extendTo(220);
        assertThat(lease.lapsedNanos()).as("a renewal that has already ended").isEqualTo(50);
        lease.extendTo(400);
        clock.set(410);
        assertThat(lease.lapsedNanos()).isEqualTo(60);
    }

    @Test
    void aLateAnswerTakesNothingBack() {
        AtomicLong clock = new AtomicLong();
        LocalNodeLease lease = new LocalNodeLease(clock::get);
        lease.extendTo(200);
        lease.extendTo(100);
        assertThat(lease.leftNanos()).isEqualTo(200);
    }
}
