package dev.troupe.node.remote;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.protocol.node.LocalNodeLease;
import java.time.Duration;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LeasePaceTest {
    private static final Duration LEASE = Duration.ofMillis(4500);
    private static final Duration INTERVAL = Duration.ofMillis(500);
    private static final Duration SLOWER = Duration.ofMillis(1500);

    private long nanos;
    private final LocalNodeLease lease = new LocalNodeLease(() -> nanos);
    private final LeasePace pace = new LeasePace(INTERVAL, Duration.ofSeconds(1), lease::isReliedOn, new Random(1));

    private Duration renew(Duration offered) {
        Duration pause = pace.granted(LEASE, pace.slower(), offered, Duration.ZERO);
        nanos += pause.toNanos();
        return pause;
    }

    private void slowDown() {
        for (int i = 0; i < 20; i++) {
            assertThat(renew(SLOWER)).as("a new lease may guard pods").isEqualTo(INTERVAL);
        }
    }

    @Test
    void aSmallClusterKeepsItsTimes() {
        assertThat(Stream.generate(() -> renew(Duration.ZERO)).limit(50)).containsOnly(INTERVAL);
        assertThat(Stream.generate(pace::failed).limit(9)).containsOnly(INTERVAL);
        assertThat(pace.beforeNextNode(false)).hasMillis(250);
        assertThat(IntStream.range(0, 4).mapToObj(timeouts -> pace.limit(false, timeouts)))
                .extracting(Duration::toSeconds)
                .containsExactly(1L, 2L, 4L, 4L);
    }

    @Test
    void waitsLongerOnlyAfterItHasDeclaredIt() {
        nanos += Duration.ofMinutes(1).toNanos();
        assertThat(renew(SLOWER)).isEqualTo(INTERVAL);
        assertThat(renew(SLOWER)).isBetween(Duration.ofMillis(1700), Duration.ofSeconds(2));
        assertThat(renew(Duration.ZERO)).as("an older control node").isEqualTo(INTERVAL);
    }

    @Test
    void neverWaitsForHalfOfItsLease() {
        slowDown();
        assertThat(Stream.generate(() -> renew(Duration.ofHours(1))).limit(50))
                .doesNotHaveDuplicates()
                .allMatch(pause -> pause.toMillis() <= 2000);
    }

    @Test
    void aLeaseThatIsReliedOnStaysQuick() {
        slowDown();
        lease.relyOn();
        assertThat(pace.slower()).isZero();
        assertThat(renew(SLOWER)).isEqualTo(INTERVAL);
        assertThat(pace.failed()).isEqualTo(INTERVAL);
        assertThat(pace.beforeNextNode(true)).hasMillis(250);
        assertThat(pace.limit(true, 0)).hasSeconds(1);
    }

    @Test
    void inALargeClusterItBacksOffAndKeepsAHandshake() {
        slowDown();
        assertThat(pace.failed()).isLessThanOrEqualTo(INTERVAL);
        assertThat(Stream.generate(pace::failed).limit(20).toList().subList(2, 20))
                .allMatch(pause -> pause.toMillis() >= 2000 && pause.toMillis() <= 4000);
        assertThat(pace.limit(false, 0)).hasSeconds(12);
    }
}
