package dev.troupe.persistence.history;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QueryPaceTest {
    private static final long MILLI = 1_000_000;

    @ParameterizedTest
    @CsvSource({
        "10, 0, 100, 0", // nothing is written
        "10, 5, 20, 0", // a command with a few queries
        "10, 5, 100, 80",
        "10, 1, 100, 40",
        "100, 1000000000000, 100, 100",
        "60000, 9000, 100, 0"
    })
    void pausesOnlyForManyQueriesBesideWrites(long millis, long writes, int queries, long lastPause) {
        long now = Long.MAX_VALUE - 1000 * MILLI; // the clock may overflow
        QueryPace pace = new QueryPace(now);
        long pause = 0;
        for (int i = 0; i < queries; i++) {
            pause = pace.pause(now);
            long began = now + pause;
            now = began + millis * MILLI;
            pace.ran(began, now, writes);
        }

        assertThat(pause).isEqualTo(lastPause * MILLI);
    }
}
