package dev.troupe.logarchive;

import static dev.troupe.logarchive.ArchiveFixture.ROOMY;
import static dev.troupe.logarchive.ArchiveFixture.line;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.node.disk.DiskSpace;
import dev.troupe.protocol.object.StoredObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kept logs on a disk whose reserve is not free, while other data has yet to give way. */
final class ArchiveAtReserveTest {
    private static final DiskSpace AT_RESERVE = new DiskSpace(100L << 30, 16L << 30, 1000, 900);

    private final Random random = new Random(1);

    @Test
    void newLogsDisplaceOlderOnes(@TempDir Path directory) throws IOException {
        try (ArchiveFixture node = new ArchiveFixture(directory, "")) {
            node.namespace("shop", "true");
            node.clock.advance(Duration.ofSeconds(100));
            for (int pod = 0; pod < 9; pod++) {
                removeNoisyPod(node, pod);
            }
            node.settle(ROOMY);
            long before = compressedBytes(node);

            removeNoisyPod(node, 10);
            node.settle(AT_RESERVE);

            assertThat(compressedBytes(node)).isBetween(before / 2, before);
        }
    }

    /** Its log has a mebibyte that does not get smaller. */
    private void removeNoisyPod(ArchiveFixture node, int number) throws IOException {
        StringBuilder log = new StringBuilder();
        byte[] bytes = new byte[4096];
        for (int i = 0; i < 256; i++) {
            random.nextBytes(bytes);
            log.append(line(number, Base64.getEncoder().encodeToString(bytes)));
        }
        StoredObject pod = node.web("pod-" + number);
        node.append(pod, "0.log", log.toString());
        node.remove(pod);
    }

    private static long compressedBytes(ArchiveFixture node) throws IOException {
        return node.compressed().stream()
                .mapToLong(file -> file.toFile().length())
                .sum();
    }
}
