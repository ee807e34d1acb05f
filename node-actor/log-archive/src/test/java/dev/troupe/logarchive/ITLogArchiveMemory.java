package dev.troupe.logarchive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.node.log.LogHandover;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.testkit.OwnHeap;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Measures the index of 700 pods with ten files each. 100 pods that are replaced daily leave as many in a week. */
@Isolated("It measures the heap of the whole JVM.")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
final class ITLogArchiveMemory {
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

            long before = OwnHeap.liveBytes();
            try (LogArchive second = node.opened()) {
                second.round(ArchiveFixture.ROOMY, 0);
                long kept = OwnHeap.liveBytes() - before;
                System.out.printf("%d pods with %d files each: %d KiB of heap%n", PODS, FILES, kept / 1024);
                assertThat(kept).isBetween(1L, 20L << 20);
            }
        }
    }
}
