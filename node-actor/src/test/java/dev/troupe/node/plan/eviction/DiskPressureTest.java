package dev.troupe.node.plan.eviction;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** When a node reports that its disks are too full. */
class DiskPressureTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final Duration TRANSITION = Duration.ofMinutes(5);

    @Test
    void comesOnlyWhereRemovingImagesDidNotHelp() {
        DiskPressure shortage = DiskPressure.NONE.seen(true, START);
        assertThat(shortage.wantsRoom(true, START)).isTrue();
        assertThat(shortage.lasts(TRANSITION, START)).isFalse();
        assertThat(shortage.tried(START).seen(false, START).lasts(TRANSITION, START))
                .isFalse();

        DiskPressure lasting = shortage.tried(START).seen(true, START);
        assertThat(lasting.lasts(TRANSITION, START)).isTrue();
        assertThat(shortage.remains(true)).as("images may still help").isFalse();
        assertThat(lasting.remains(true)).isTrue();
        assertThat(lasting.wantsRoom(true, START.plusSeconds(59))).isFalse();
        assertThat(lasting.wantsRoom(true, START.plusSeconds(60))).isTrue();
    }

    @Test
    void staysForAWhileAfterItIsOver() {
        DiskPressure over = DiskPressure.NONE.tried(START).seen(true, START).seen(false, START.plusSeconds(10));
        assertThat(over.lasts(TRANSITION, START.plusSeconds(299))).isTrue();
        assertThat(over.remains(false)).as("nobody must leave any more").isFalse();
        assertThat(over.lasts(TRANSITION, START.plusSeconds(300))).isFalse();
    }
}
