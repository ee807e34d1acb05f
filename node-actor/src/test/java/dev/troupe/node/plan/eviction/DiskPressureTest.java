package dev.troupe.node.plan.eviction;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.node.disk.DiskSpace;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** When a node reports that its disks are too full. */
class DiskPressureTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final Duration TRANSITION = Duration.ofMinutes(5);
    private static final DiskThresholds THRESHOLDS =
            DiskThresholds.of(ConfigFactory.load().getConfig("troupe.node.eviction-hard"));

    @Test
    void tellsWhatRunsShortByAKubeletsThresholds() {
        assertThat(THRESHOLDS.shortagesOfNode(new DiskSpace(1000, 100, 100, 5))).isEmpty();
        assertThat(THRESHOLDS.shortagesOfNode(new DiskSpace(1000, 99, 100, 4)))
                .containsExactly(
                        new EvictionRanking.Shortage("ephemeral-storage", 100, 99),
                        new EvictionRanking.Shortage("inodes", 5, 4));
        assertThat(THRESHOLDS.shortagesOfImages(new DiskSpace(1000, 150, 100, 5)))
                .isEmpty();
        assertThat(THRESHOLDS.shortagesOfImages(new DiskSpace(1000, 149, 0, 0)))
                .containsExactly(new EvictionRanking.Shortage("ephemeral-storage", 150, 149));
    }

    @Test
    void takesAmountsToo() {
        DiskThresholds thresholds = DiskThresholds.of(ConfigFactory.parseString(
                "nodefs { available = 1Ki, inodesFree = 10 }, imagefs { available = 0%, inodesFree = 0% }"));
        assertThat(thresholds.shortagesOfNode(new DiskSpace(10_000, 1024, 100, 10)))
                .isEmpty();
        assertThat(thresholds.shortagesOfNode(new DiskSpace(10_000, 1023, 100, 9)))
                .hasSize(2);
        assertThat(thresholds.shortagesOfImages(new DiskSpace(10_000, 0, 100, 0)))
                .isEmpty();
    }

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
