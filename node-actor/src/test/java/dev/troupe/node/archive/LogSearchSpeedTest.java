package dev.troupe.node.archive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.node.log.LogHandover;
import java.io.BufferedReader;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Measures a node with 100 pods and 200 MB of kept logs: a search against {@code zgrep}, and the cost of keeping. */
@Tag("all")
@Tag("thorough")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
final class LogSearchSpeedTest {
    private static final int PODS = 100;
    private static final int LINES = 15_000;

    @Test
    void searchesAtLeastAsFastAsZgrep(@TempDir Path directory) throws Exception {
        try (ArchiveFixture node = new ArchiveFixture(directory, "")) {
            long bytes = write(node);
            ThreadMXBean threads = ManagementFactory.getThreadMXBean();
            long begin = threads.getCurrentThreadCpuTime();
            node.settle(ArchiveFixture.ROOMY);
            long compressed = threads.getCurrentThreadCpuTime();
            for (int second = 0; second < 600; second++) {
                node.clock.advance(Duration.ofSeconds(1));
                node.archive.round(ArchiveFixture.ROOMY);
            }
            System.out.printf(
                    "%d MB became %d MB in %d ms of CPU; an idle second costs %d µs%n",
                    bytes / 1_000_000,
                    node.compressed().stream()
                                    .mapToLong(file -> file.toFile().length())
                                    .sum()
                            / 1_000_000,
                    (compressed - begin) / 1_000_000,
                    (threads.getCurrentThreadCpuTime() - compressed) / 600_000);

            assertThat(compare(node, "timeout", false)).isLessThanOrEqualTo(1);
            assertThat(compare(node, "time(out|d out) after [0-9]+", true)).isLessThanOrEqualTo(1);
        }
    }

    private static long write(ArchiveFixture node) throws IOException {
        Random random = new Random(1);
        long bytes = 0;
        node.namespace("shop", "true");
        for (int pod = 0; pod < PODS; pod++) {
            StringBuilder log = new StringBuilder();
            for (int line = 0; line < LINES; line++) {
                log.append(ArchiveFixture.START.plusSeconds(line).plusNanos(random.nextInt(1_000_000_000)))
                        .append(" stdout F level=info method=GET path=/api/orders/")
                        .append(random.nextInt(100_000))
                        .append(" status=200 trace=")
                        .append(Long.toHexString(random.nextLong()))
                        .append(random.nextInt(1000) == 0 ? " msg=timeout after 30 s\n" : " msg=request served\n");
            }
            bytes += log.length();
            LogHandover.offer(node.append(node.web("web-" + pod), "0.log", log));
        }
        node.clock.advance(Duration.ofDays(1));
        return bytes;
    }

    /** The time of the search as a part of zgrep's, each the best of three. */
    private static double compare(ArchiveFixture node, String text, boolean regex) throws Exception {
        List<String> command = new ArrayList<>(List.of("zgrep", "-h", regex ? "-E" : "-F", text));
        node.compressed().forEach(file -> command.add(file.toString()));
        String parameters = "grep=" + URLEncoder.encode(text, StandardCharsets.UTF_8) + (regex ? "&regex=true" : "");
        long ours = Long.MAX_VALUE;
        long theirs = Long.MAX_VALUE;
        for (int run = 0; run < 3; run++) {
            long begin = System.nanoTime();
            List<String> found = node.find("deployments.apps/web", parameters);
            long between = System.nanoTime();
            try (BufferedReader output = new ProcessBuilder(command).start().inputReader()) {
                assertThat(found).isNotEmpty().hasSameSizeAs(output.lines().toList());
            }
            ours = Math.min(ours, between - begin);
            theirs = Math.min(theirs, System.nanoTime() - between);
        }
        System.out.printf("%s: %d ms, zgrep %d ms%n", text, ours / 1_000_000, theirs / 1_000_000);
        return (double) ours / theirs;
    }
}
