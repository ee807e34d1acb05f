package dev.troupe.protocol.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.Json;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RecentRequestsTest {
    private static final String POD = "10.17.0.2";

    private long seconds = -15;
    private final RecentRequests recent = new RecentRequests(() -> TimeUnit.SECONDS.toNanos(seconds));

    @Test
    void countsAgeAndAreForgottenAfterFiveMinutes() {
        recent.count("shop/web", POD, true);
        seconds += 20;
        recent.count("shop/web", POD, false);
        recent.count("shop/other", POD, false);
        recent.count("shopping/web", POD, true);

        RequestCounts counts = Json.as(Json.toTree(recent.of("shop")).get(POD), RequestCounts.class);
        assertThat(counts.requests()).startsWith(2L, 0L, 1L, 0L);
        assertThat(counts.errors()).startsWith(0L, 0L, 1L, 0L);
        assertThat(counts.within(Duration.ofSeconds(29)).errors(0, RequestCounts.PERIODS))
                .isZero();

        seconds += 280;
        recent.count("shop/web", POD, false);
        assertThat(Objects.requireNonNull(recent.of("shop").get(POD)).requests(0, RequestCounts.PERIODS))
                .isEqualTo(3);
        seconds += 300;
        recent.count("shopping/web", POD, false);
        assertThat(recent.of("shop")).isEmpty();
    }
}
