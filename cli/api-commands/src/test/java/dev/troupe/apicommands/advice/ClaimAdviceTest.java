package dev.troupe.apicommands.advice;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.protocol.usage.UsageReport;
import dev.troupe.protocol.usage.UsageReport.Point;
import dev.troupe.protocol.usage.UsageReport.Series;
import dev.troupe.protocol.volume.copy.VolumeHome;
import dev.troupe.protocol.volume.copy.VolumePlace;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ClaimAdviceTest {
    private static final int STEPS = 100;

    private static Series series(String metric, IntToDoubleFunction value) {
        List<Point> points = IntStream.range(0, STEPS)
                .mapToObj(i -> new Point(i * 1800L, value.applyAsDouble(i)))
                .toList();
        return new Series(metric, Map.of(Series.CLAIM, "data"), points);
    }

    /** The claim flushes in its first steps, and is idle in the others. */
    private static UsageReport usage(int busySteps, double secondsAStep, double perSecond, double share) {
        List<Series> series = List.of(
                series("flushes", i -> i < busySteps ? perSecond : 0),
                series("flushing", i -> i < busySteps ? share : 0),
                series("flushesMeasured", _ -> secondsAStep));
        return new UsageReport(1800, series, List.of());
    }

    private static List<String> comments(UsageReport usage, String place, String wantsPool) {
        ObjectNode volume = Json.object();
        volume.withObject("/metadata/annotations").put(VolumePlace.KEY, place).put(VolumeHome.POOL, wantsPool);
        return ClaimAdvice.comments(usage, "shop", _ -> Optional.of(volume));
    }

    @Test
    void saysWhatWasMeasuredAndHowToLeaveThePool() {
        assertThat(String.join("\n", comments(usage(20, 1800, 410, 0.62), "btrfs", "true")))
                .startsWith("Claim data waited for flushes in 10 hours of the 50 hours that were measured:"
                        + " 410 a second, which took 62% of that time.")
                .contains(
                        "kubectl annotate pvc data -n shop --overwrite local.troupe.dev/pool=false", "hold its writes");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            idle,                       0, 1800,   0,    0, btrfs
            only its journal commits, 100, 1800, 0.4,  0.5, btrfs
            quick flushes,            100, 1800, 100, 0.05, btrfs
            one import,                 5, 1800, 400,  0.9, btrfs
            only its start,           100,  0.5, 400,  0.9, btrfs
            outside the pool,         100, 1800, 400,  0.9, plain
            in the XFS pool,          100, 1800, 400,  0.9, xfs
            no local volume,          100, 1800, 400,  0.9, ''
            """)
    void staysSilent(String what, int busySteps, double secondsAStep, double perSecond, double share, String place) {
        assertThat(comments(usage(busySteps, secondsAStep, perSecond, share), place, "true"))
                .isEmpty();
    }

    @Test
    void asksOnlyForARestartIfTheClaimIsSetToLeaveThePool() {
        assertThat(String.join("\n", comments(usage(20, 1800, 410, 0.62), "btrfs", "")))
                .contains("stop all its pods")
                .doesNotContain("kubectl annotate");
    }
}
