package dev.troupe.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.simulator.Search;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Seed 18 has found a controller that spins. */
@Tag("background")
class ClusterSimulatorTest {
    private static final int SEEDS = 60;

    private final List<String> reports = new ArrayList<>();

    @Test
    void fixedSeedsKeepAllInvariantsAndReachEachRarePath() {
        Search search = new Search(new ClusterSimulator(), reports::add);

        LongStream.rangeClosed(1, SEEDS).forEach(search::run);
        LongStream.of(1798633821318L, 1798633821383L, 1798633821600L).forEach(search::run); // restorations revive pods

        assertPassed(search);
    }

    /** It shares the JVM of the other test, whose warming up costs more than these seeds. Seed 14 has separated a pod's volumes. */
    @Test
    void soDoThoseOfVolumes() {
        Search search = new Search(new VolumeSimulator(), reports::add);

        LongStream.of(7, 14, 22).forEach(search::run);

        assertPassed(search);
    }

    /** The first seed has taken a restart for the next change, and the second has blamed a change for nodes that were cut off. */
    @Test
    void soDoThoseOfRollouts() {
        Search search = new Search(new RolloutSimulator(), reports::add);
        LongStream.of(1798744473386L, 1798750968270L, 2, 5).forEach(search::run);
        assertPassed(search);
    }

    private void assertPassed(Search search) {
        assertThat(reports).isEmpty();
        assertThat(search.reached())
                .allSatisfy((path, seeds) -> assertThat(seeds).as(path).isPositive());
    }
}
