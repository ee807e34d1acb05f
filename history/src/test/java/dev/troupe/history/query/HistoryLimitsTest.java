package dev.troupe.history.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.api.ApiException;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

final class HistoryLimitsTest {
    private final HistoryLimits limits = new HistoryLimits(2, 3, 60, 100, "list them in smaller pages");

    private static void assertRefused(int code, String words, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        ApiException.class,
                        refusal -> assertThat(refusal.code()).isEqualTo(code))
                .hasMessageContaining(words);
    }

    @Test
    void oneUserLeavesRoomForOthers() {
        HistoryLimits.Share first = limits.enter("ann");
        limits.enter("ann");
        assertRefused(429, "a user can send only 2", () -> limits.enter("ann"));
        limits.enter("bob");
        assertRefused(429, "answers only 3", () -> limits.enter("bob"));

        first.close();
        first.close();
        limits.enter("ann");
        assertRefused(429, "answers only 3", () -> limits.enter("bob"));
    }

    @Test
    void memoryIsLimitedForOneRequestAndForAll() {
        HistoryLimits.Share first = limits.enter("ann");
        HistoryLimits.Share second = limits.enter("bob");
        first.take(60);
        assertRefused(413, "smaller pages", () -> first.take(1));
        assertRefused(429, "other requests use", () -> second.take(41));

        first.close();
        assertRefused(504, "has ended", () -> first.take(1));
        second.take(60);
    }
}
