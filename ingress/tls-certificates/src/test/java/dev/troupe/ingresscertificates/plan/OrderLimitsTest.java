package dev.troupe.ingresscertificates.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Orders as early as the limits allow, and counts as Let's Encrypt does. */
final class OrderLimitsTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final OrderRecord.Failure REFUSED = new OrderRecord.Failure("no", true, false, null);

    private final OrderLimits limits = new OrderLimits();
    private Instant now = START;

    private OrderRecord begin(OrderRecord record) {
        now = Stream.of(now, limits.next(record)).max(Comparator.naturalOrder()).orElseThrow();
        limits.count(record.hosts(), List.of(now));
        return record.begun(now);
    }

    private static OrderRecord none(String... hosts) {
        return OrderRecord.none("https://acme.example", List.of(hosts));
    }

    private long minutes() {
        return Duration.between(START, now).toMinutes();
    }

    @Test
    void theDelayDoublesUpToADay() {
        OrderRecord record = none("a.example");
        List<Long> delays = new ArrayList<>();
        for (int i = 0; i < 11; i++) {
            record = begin(record).failed(REFUSED, now);
            delays.add(Duration.between(now, limits.next(record)).toMinutes());
        }
        assertThat(delays).containsExactly(5L, 10L, 20L, 40L, 80L, 160L, 320L, 640L, 1280L, 1440L, 1440L);
    }

    @Test
    void aServerThatWasAwayIsAskedEveryHour() {
        OrderRecord record = none("a.example");
        for (int i = 0; i < 100; i++) {
            record = begin(record).failed(new OrderRecord.Failure("away", false, false, null), now);
        }
        assertThat(limits.next(record)).isEqualTo(now.plus(Duration.ofHours(1)));
    }

    @Test
    void obeysRetryAfter() {
        Instant demanded = START.plus(Duration.ofDays(3));
        assertThat(limits.next(
                        begin(none("a.example")).failed(new OrderRecord.Failure("limit", true, false, demanded), now)))
                .isEqualTo(demanded);
    }

    @Test
    void aHostGetsFourOrdersInAnHourWhateverItsCompany() {
        IntStream.range(0, 4).forEach(i -> begin(none("a.example", i + ".example")));
        assertThat(minutes()).isZero();
        begin(none("a.example"));
        assertThat(minutes()).isEqualTo(60);
    }

    @Test
    void theSameHostsGetFiveCertificatesAtOnceAlsoIfNoOrderIsSeenToEnd() {
        OrderRecord record = none("a.example");
        for (int i = 0; i < 5; i++) {
            record = i % 2 == 0 ? begin(record).succeeded(now) : begin(record);
        }
        assertThat(limits.next(record)).isEqualTo(START.plus(Duration.ofHours(34)));
    }

    @Test
    void oneCertificateComesBackEvery34HoursAndAllAfterARest() {
        OrderRecord record = none("a.example");
        List<Long> hours = new ArrayList<>();
        for (int i = 0; i < 13; i++) {
            record = begin(record).succeeded(now);
            hours.add(minutes() / 60);
        }
        assertThat(hours).containsExactly(0L, 0L, 0L, 0L, 1L, 34L, 68L, 102L, 136L, 170L, 204L, 238L, 272L);

        now = now.plus(Duration.ofHours(170));
        assertThat(begin(record).certificates()).containsExactly(now);
    }

    @Test
    void anAccountGetsThreeHundredOrdersInThreeHours() {
        IntStream.range(0, 300).forEach(i -> begin(none(i + ".example")));
        assertThat(minutes()).isZero();
        begin(none("last.example"));
        assertThat(minutes()).isEqualTo(180);
    }
}
