package dev.troupe.logarchive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.node.log.LogHandover;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Searches a node with 100 pods and 200 MB of kept logs. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
final class ITLargeLogSearch {
    private static final int PODS = 100;
    private static final int LINES = 15_000;

    @Test
    void findsAsManyLinesAsZgrep(@TempDir Path directory) throws Exception {
        try (ArchiveFixture node = new ArchiveFixture(directory, "")) {
            write(node);
            node.settle(ArchiveFixture.ROOMY);

            compare(node, "timeout", false);
            compare(node, "time(out|d out) after [0-9]+", true);
        }
    }

    private static void write(ArchiveFixture node) throws IOException {
        Random random = new Random(1);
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
            LogHandover.offer(node.append(node.web("web-" + pod), "0.log", log));
        }
        node.clock.advance(Duration.ofDays(1));
    }

    private static void compare(ArchiveFixture node, String text, boolean regex) throws Exception {
        List<String> command = new ArrayList<>(List.of("zgrep", "-h", regex ? "-E" : "-F", text));
        node.compressed().forEach(file -> command.add(file.toString()));
        String parameters = "grep=" + URLEncoder.encode(text, StandardCharsets.UTF_8) + (regex ? "&regex=true" : "");
        List<String> found = node.find("deployments.apps/web", parameters);
        try (BufferedReader output = new ProcessBuilder(command).start().inputReader()) {
            assertThat(found).isNotEmpty().hasSameSizeAs(output.lines().toList());
        }
    }
}
