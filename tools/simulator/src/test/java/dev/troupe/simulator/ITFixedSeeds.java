package dev.troupe.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.simulator.cluster.ClusterSimulator;
import dev.troupe.simulator.cluster.RolloutSimulator;
import dev.troupe.simulator.cluster.VolumeSimulator;
import dev.troupe.simulator.members.MembersSimulator;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Fixed seeds keep all invariants, and reach each rare path. */
@Tag("background")
@Tag("optimized")
class ITFixedSeeds {
    @Test
    void cluster() {
        check(new ClusterSimulator(), LongStream.rangeClosed(1, 60), FailedSeedsTest.CLUSTER);
    }

    @Test
    void members() {
        check(new MembersSimulator(), LongStream.rangeClosed(1, 300), FailedSeedsTest.MEMBERS);
    }

    @Test
    void volumes() {
        check(new VolumeSimulator(), LongStream.of(7, 10, 22, 41, 62, 77), FailedSeedsTest.VOLUMES);
    }

    @Test
    void rollouts() {
        check(new RolloutSimulator(), LongStream.of(2, 5, 12), FailedSeedsTest.ROLLOUTS);
    }

    private static void check(Simulator simulator, LongStream seeds, List<Long> onceFailed) {
        Search search = FailedSeedsTest.assertPass(
                simulator,
                Stream.concat(seeds.boxed(), onceFailed.stream()).distinct().toList());

        assertThat(search.reached())
                .allSatisfy((path, count) -> assertThat(count).as(path).isPositive());
    }
}
