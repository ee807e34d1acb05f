package dev.troupe.benchmarks.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ClientTallyTest {
    private static final long SECOND = 1_000_000_000;

    private final AtomicLong now = new AtomicLong();
    private final ClientTally tally = new ClientTally(now::get);

    @Test
    void anOutageLastsFromOneSuccessToTheNext() {
        now.addAndGet(SECOND);
        tally.succeeded();
        now.addAndGet(2 * SECOND);
        tally.failed();
        now.addAndGet(SECOND);
        tally.succeeded();
        assertThat(tally.take()).isEqualTo("1/3, 3.0 s");
        assertThat(tally.take()).isEqualTo("0/0, 0.0 s");
    }

    @Test
    void aRequestThatStillHangsIsAnOutage() {
        now.addAndGet(7 * SECOND);
        assertThat(tally.take()).isEqualTo("0/0, 7.0 s");
    }
}
