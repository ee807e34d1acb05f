package dev.troupe.node.archive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.node.log.LogHandover;
import dev.troupe.protocol.object.StoredObject;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Measures the heap for a week of 100 pods, each of which is replaced daily and leaves ten files. */
@Tag("all")
@Tag("thorough")
@Isolated("It measures the heap of the whole JVM.")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
final class LogArchiveMemoryTest {
    private static final int PODS = 7 * 100;
    private static final int FILES = 10;

    @Test
    void needsLessThanTwentyMebibytes(@TempDir Path directory) throws IOException {
        try (ArchiveFixture node = new ArchiveFixture(directory, "")) {
            node.namespace("shop", "true");
            for (int number = 0; number < PODS; number++) {
                StoredObject pod = node.web("web-" + number);
                for (int file = 0; file < FILES; file++) {
                    LogHandover.offer(node.append(pod, "0.log", ArchiveFixture.line(file, "served")));
                }
                node.settle(ArchiveFixture.ROOMY);
            }
            assertThat(node.compressed()).hasSize(PODS * FILES);

            long before = heap();
            try (LogArchive second = node.opened()) {
                second.round(ArchiveFixture.ROOMY);
                long kept = heap() - before;
                System.out.printf("%d pods with %d files each: %d KiB of heap%n", PODS, FILES, kept / 1024);
                assertThat(kept).isBetween(1L, 20L << 20);
            }
        }
    }

    private static long heap() {
        ManagementFactory.getMemoryMXBean().gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
}
