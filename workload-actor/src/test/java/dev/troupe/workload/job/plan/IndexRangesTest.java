package dev.troupe.workload.job.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IndexRangesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''      | ''      | 0
            0       | 0       | 1
            0,1     | 0,1     | 2
            0-2     | 0-2     | 3
            0,1,2   | 0-2     | 3
            1,3-5,7 | 1,3-5,7 | 5
            5,1     | 1,5     | 2
            8-30    | 8,9     | 2
            12,x,3- | ''      | 0
            """)
    void readsAndWritesTheTextOfAStatus(String text, String written, int count) {
        IndexRanges ranges = IndexRanges.parse(text, 10);
        assertThat(ranges).hasToString(written);
        assertThat(ranges.count()).isEqualTo(count);
    }

    @Test
    void findsTheLowestMissingIndexes() {
        IndexRanges ranges = IndexRanges.parse("0-2,5", 8);
        assertThat(ranges.missing(3, 8)).containsExactly(3, 4, 6);
        assertThat(ranges.missing(9, 8)).containsExactly(3, 4, 6, 7);
        assertThat(IndexRanges.NONE.missing(2, 1_000_000)).containsExactly(0, 1);
    }

    @Test
    void behavesAsASet() {
        long seed = Long.getLong("troupe.random.seed", 1);
        SplittableRandom random = new SplittableRandom(seed);
        Set<Integer> expected = new HashSet<>();
        IndexRanges ranges = IndexRanges.NONE;
        for (int i = 0; i < 300; i++) {
            List<Integer> more = List.of(random.nextInt(200), random.nextInt(200));
            expected.addAll(more);
            ranges = ranges.and(more);
            int index = random.nextInt(200);
            assertThat(ranges.contains(index)).as("seed %d", seed).isEqualTo(expected.contains(index));
            assertThat(ranges.count()).as("seed %d", seed).isEqualTo(expected.size());
            assertThat(IndexRanges.parse(ranges.toString(), 200)).isEqualTo(ranges);
        }
        IndexRanges half = IndexRanges.parse("0-99", 200);
        assertThat(ranges.countIn(half))
                .isEqualTo((int) expected.stream().filter(index -> index < 100).count());
    }
}
