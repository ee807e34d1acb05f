package dev.troupe.consistencytests.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.Json;
import java.util.Set;
import org.junit.jupiter.api.Test;

class IndexedJobTest {
    private static IndexedJob job(int succeeded, String completed) {
        return IndexedJob.of(Json.read("""
                {"metadata":{"name":"job-1"},"spec":{"completions":6},
                 "status":{"succeeded":%d,"completedIndexes":"%s"}}""".formatted(succeeded, completed)));
    }

    @Test
    void readsNumbersAndRanges() {
        assertThat(IndexedJob.indexes("")).isEmpty();
        assertThat(IndexedJob.indexes("0,2-4,7")).containsExactly(0, 2, 3, 4, 7);
        assertThat(IndexedJob.of(Json.read("{\"metadata\":{\"name\":\"new\"},\"spec\":{\"completions\":2}}")))
                .isEqualTo(new IndexedJob("new", 2, 0, Set.of()));
    }

    @Test
    void acceptsWhatIsCountedOnce() {
        assertThat(job(0, "").check(Set.of(), Set.of())).isEmpty();
        assertThat(job(3, "0,2-3").check(Set.of(2), Set.of(0, 2, 3, 4))).isEmpty();
        assertThat(job(3, "0,2-3").isExact()).isFalse();
        assertThat(job(6, "0-5").isExact()).isTrue();
    }

    @Test
    void findsAPodThatIsCountedTwice() {
        assertThat(job(4, "0,2-3").check(Set.of(), Set.of(0, 2, 3))).hasSize(1);
        assertThat(job(7, "0-5").isExact()).isFalse();
    }

    @Test
    void findsAnIndexThatDidNotFinish() {
        assertThat(job(3, "0,2-3").check(Set.of(), Set.of(0, 2))).hasSize(1);
    }

    @Test
    void findsAForgottenIndex() {
        assertThat(job(1, "0").check(Set.of(0, 1), Set.of(0, 1))).hasSize(1);
    }
}
