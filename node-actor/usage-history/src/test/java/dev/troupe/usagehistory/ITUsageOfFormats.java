package dev.troupe.usagehistory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.host.process.Subprocess;
import dev.troupe.node.plan.config.PodPaths;
import dev.troupe.protocol.usage.Measure;
import dev.troupe.protocol.usage.UsagePoint;
import dev.troupe.protocol.usage.UsageQuery;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The usage that a release has recorded is read with the values that it showed. */
class ITUsageOfFormats {
    @TempDir
    Path directory;

    @Test
    void aPodOfFormat4HasItsReadings() throws IOException {
        assertThat(hoursOfWriter(4))
                .containsExactlyInAnyOrder(
                        "CLAIM pooled 2027-01-01T09:00:00Z VOLUME_BYTES=169984",
                        "CLAIM data 2027-01-01T09:00:00Z VOLUME_BYTES=169984",
                        "CONTAINER c 2027-01-01T09:00:00Z MILLIS=49844 CPU_MICROS=18005 MEMORY_BYTES=270336");
    }

    @Test
    void aPodOfFormat5HasItsReadings() throws IOException {
        assertThat(hoursOfWriter(5))
                .containsExactlyInAnyOrder(
                        "CLAIM pooled 2027-01-03T16:00:00Z VOLUME_BYTES=169984",
                        "CLAIM second 2027-01-03T16:00:00Z VOLUME_BYTES=169984",
                        "CONTAINER c 2027-01-03T16:00:00Z MILLIS=190058 CPU_MICROS=28987 MEMORY_BYTES=745472");
    }

    @Test
    void aPodOfFormat6HasItsReadings() throws IOException {
        assertThat(hoursOfWriter(6))
                .containsExactlyInAnyOrder(
                        "CLAIM pooled 2027-01-05T15:00:00Z VOLUME_BYTES=169984",
                        "CONTAINER c 2027-01-05T15:00:00Z MILLIS=119003 CPU_MICROS=27843 MEMORY_BYTES=290816");
    }

    @Test
    void aPodOfFormat7HasItsReadings() throws IOException {
        assertThat(hoursOfWriter(7))
                .containsExactlyInAnyOrder(
                        "CLAIM pooled 2027-01-10T01:00:00Z MILLIS=70481 VOLUME_BYTES=169984 FLUSHES=1 FLUSH_MILLIS=2",
                        "CONTAINER c 2027-01-10T01:00:00Z MILLIS=78086 CPU_MICROS=22786 MEMORY_BYTES=266240");
    }

    private List<String> hoursOfWriter(int format) throws IOException {
        String data = "../../cli/src/test/resources/format-" + format + "/cluster.tar.xz";
        Subprocess.output("tar", "-xJf", data, "-C", directory.toString(), "node-1/pods/usage");
        Path usage = new PodPaths(directory.resolve("node-1/pods"), directory).usage();
        List<String> hours = new ArrayList<>();
        new UsageFiles(usage, UsageFiles.MAX_BYTES)
                .read(new UsageQuery(0, Long.MAX_VALUE, 3600, "default", 0, Set.of("Pod/writer")))
                .series()
                .forEach((source, series) -> series.forEach((time, point) -> hours.add(
                        source.type() + " " + source.part() + " " + Instant.ofEpochSecond(time) + " " + text(point))));
        return hours;
    }

    private static String text(UsagePoint point) {
        return Arrays.stream(Measure.values())
                .filter(measure -> point.get(measure) > 0)
                .map(measure -> measure + "=" + point.get(measure))
                .collect(Collectors.joining(" "));
    }
}
