package dev.troupe.usagehistory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.protocol.usage.Measure;
import dev.troupe.protocol.usage.UsagePoint;
import dev.troupe.protocol.usage.UsageQuery;
import dev.troupe.protocol.usage.UsageSource;
import dev.troupe.protocol.usage.UsageTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class UsageFilesTest {
    private static final long START = Instant.parse("2026-12-01T00:00:00Z").getEpochSecond();
    private static final long HOUR = 3600;

    @TempDir
    private Path directory;

    private UsageFiles files;

    @BeforeEach
    void open() {
        files = new UsageFiles(directory, UsageFiles.MAX_BYTES);
    }

    private static UsageSource source(String pod) {
        return new UsageSource(UsageSource.Type.CONTAINER, "shop", "Pod/" + pod, "u", 1, "c", "", "");
    }

    private static UsagePoint point(long memory) {
        return new UsagePoint().add(Measure.MEMORY_BYTES, memory).add(Measure.RESTARTS, 1);
    }

    private void append(long second, String pod, long memory) {
        files.append(Instant.ofEpochSecond(START + second), Map.of(source(pod), point(memory)));
    }

    private UsageTable read(long from, long to) throws IOException {
        UsageTable table =
                files.read(new UsageQuery(START + from, START + to, 1, "", 0, Set.of(UsageQuery.ALL_CONTAINERS)));
        return UsageTable.decode(table.encode());
    }

    /** Each as {@code POD SECOND MEMORY RESTARTS}. */
    private List<String> points(long from, long to) throws IOException {
        List<String> points = new ArrayList<>();
        read(from, to)
                .series()
                .forEach((source, series) -> series.forEach((time, point) -> points.add(source.name()
                        + ' '
                        + (time - START)
                        + ' '
                        + point.get(Measure.MEMORY_BYTES)
                        + ' '
                        + point.get(Measure.RESTARTS))));
        return points;
    }

    private Path file(long second) {
        return directory.resolve(Long.toString(START + second));
    }

    @Test
    void continuesAfterAWriteThatWasTornAtAnyByte() throws IOException {
        append(0, "a", 1);
        int first = (int) Files.size(file(0));
        append(10, "b", 2);
        byte[] whole = Files.readAllBytes(file(0));
        for (int length = first; length < whole.length; length++) {
            for (int zeros : List.of(0, 100)) {
                byte[] torn = Arrays.copyOf(Arrays.copyOf(whole, length), length + zeros);
                Files.write(file(0), torn);
                assertThat(points(0, HOUR)).containsExactly("a 0 1 1");
                open();
                append(20, "c", 3);
                append(30, "a", 4);
                assertThat(points(0, HOUR)).containsExactly("a 0 1 1", "a 30 4 1", "c 20 3 1");
            }
        }
    }

    @Test
    void getsCoarserWithAgeAndKeepsPeaksAndSumsForAWeek() throws IOException {
        append(5, "a", 1);
        append(15, "a", 900);
        append(65, "a", 2);
        append(605, "a", 3);
        Map<Integer, List<String>> expected = Map.of(
                3, List.of("a 5 1 1", "a 15 900 1", "a 65 2 1", "a 605 3 1"),
                4, List.of("a 0 900 2", "a 60 2 1", "a 600 3 1"),
                24, List.of("a 0 900 2", "a 60 2 1", "a 600 3 1"),
                25, List.of("a 0 900 3", "a 600 3 1"),
                168, List.of("a 0 900 3", "a 600 3 1"),
                169, List.of());
        for (int hour = 1; hour <= 169; hour++) {
            if (hour <= 25 || hour >= 168) {
                append(hour * HOUR, "b", 1);
            } else {
                Files.createFile(file(hour * HOUR));
            }
            if (expected.containsKey(hour)) {
                assertThat(points(0, HOUR)).as("after %d hours", hour).isEqualTo(expected.get(hour));
            }
        }
    }

    @Test
    void losesNothingWhenTheClockJumps() throws IOException {
        append(5, "a", 1);
        append(HOUR + 5, "a", 2);
        append(100_000 * HOUR, "a", 3);
        append(-START + 5, "a", 4);
        append(HOUR + 15, "a", 5);
        append(7, "a", 6);
        assertThat(points(0, 2 * HOUR)).containsExactly("a 5 1 1", "a 7 6 1", "a 3605 2 1", "a 3615 5 1");
    }

    @Test
    void recordsAgainAfterAFailureAndAfterItsFilesWereErased() throws IOException {
        append(0, "a", 1);
        Files.delete(file(0));
        append(10, "a", 2);
        assertThat(points(0, HOUR)).containsExactly("a 10 2 1");
        Files.delete(file(0));
        Files.createDirectory(file(0));
        append(20, "b", 3);
        Files.delete(file(0));
        append(30, "b", 4);
        assertThat(points(0, HOUR)).containsExactly("b 30 4 1");
    }

    @Test
    void opensNoFileOutsideThePeriod() throws IOException {
        append(HOUR, "a", 1);
        // Reading these would fail.
        Files.createDirectory(file(0));
        Files.createDirectory(file(2 * HOUR));
        assertThat(points(HOUR, 2 * HOUR)).containsExactly("a 3600 1 1");
    }

    @Test
    void staysWithinItsBytesWhenPodsChurn() throws IOException {
        files = new UsageFiles(directory, 16_000);
        for (long second = 0; second < 12 * HOUR; second += 60) {
            append(second, "pod-" + second, 1);
            try (Stream<Path> all = Files.list(directory)) {
                assertThat(all.mapToLong(file -> file.toFile().length()).sum()).isLessThanOrEqualTo(16_000);
            }
        }
        assertThat(points(0, HOUR)).isEmpty();
        assertThat(points(11 * HOUR, 12 * HOUR)).isNotEmpty();
    }

    @Test
    void keepsRecordingOldPodsWhenAnHourHasTooManyNewOnes() throws IOException {
        append(0, "old", 1);
        Map<UsageSource, UsagePoint> many = new LinkedHashMap<>();
        IntStream.range(0, UsageFiles.MAX_SOURCES_AN_HOUR).forEach(i -> many.put(source("new-" + i), point(1)));
        many.put(source("old"), point(2));
        files.append(Instant.ofEpochSecond(START + 10), many);
        assertThat(points(10, 20)).hasSize(UsageFiles.MAX_SOURCES_AN_HOUR).contains("old 10 2 1");
    }
}
