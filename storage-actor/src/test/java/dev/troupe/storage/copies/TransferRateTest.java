package dev.troupe.storage.copies;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class TransferRateTest {
    private static final long MEGABYTE = 1_000_000;

    private final TransferRate rate = new TransferRate(100 * MEGABYTE, 0);
    private Duration now = Duration.ZERO;

    private void receive(int megabytes) {
        for (int i = 0; i < megabytes; i++) {
            now = now.plus(rate.pauseAfter(MEGABYTE, now.toNanos()));
        }
    }

    @Test
    void holdsAFastReceiverToTheLimit() {
        receive(1000);

        assertThat(now).isEqualTo(Duration.ofSeconds(10));
    }

    @Test
    void neverDelaysAReceiverThatIsSlowerThanTheLimitAndWorksInBursts() {
        for (int pack = 0; pack < 50; pack++) {
            now = now.plusMillis(200);
            receive(16);
        }

        assertThat(now).isEqualTo(Duration.ofSeconds(10));
    }

    @Test
    void savesUpOnlyAQuarterOfASecondWhileIdle() {
        now = Duration.ofHours(1);

        receive(100);

        assertThat(now).isEqualTo(Duration.ofHours(1).plusMillis(750));
    }
}
