package dev.troupe.apiserver.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.apiserver.audit.AuditSettings.Mode;
import dev.troupe.host.file.LineFile;
import dev.troupe.httpserver.Query;
import dev.troupe.httpserver.RequestInfo;
import dev.troupe.testkit.ManualClock;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** How events get into the file: from many threads, and to a disk that is slow or full. */
final class AuditLogTest {
    private static final int THREADS = 8;
    private static final int EVENTS = 500;
    private static final long ROOMY = 1 << 30;

    private final LostEvents lost = new LostEvents(System::nanoTime);

    @TempDir
    private Path directory;

    private static AuditEvent event(String id) {
        RequestInfo info = RequestInfo.of(HttpMethod.GET, "/version", Query.parse(""));
        AuditPolicy.Decision policy = new AuditPolicy.Decision(Level.METADATA, Set.of(), false);
        AuditedCall call = new AuditedCall(policy, id, info, "/version", null, List.of(), "", ManualClock.START);
        return new AuditEvent(call, Stage.RESPONSE_COMPLETE, ManualClock.START, null, Map.of(), null, null);
    }

    @ParameterizedTest
    @EnumSource(Mode.class)
    void nothingIsLostWhileFilesRotate(Mode mode) throws Exception {
        long seed = Long.getLong("troupe.random.seed", 1);
        AuditSettings settings = new AuditSettings(
                Optional.empty(), directory.resolve("audit.log"), mode, 4096, 0, Duration.ZERO, ROOMY);
        Set<String> expected = new TreeSet<>();
        try (AuditLog log = new AuditLog(Auditor.openFile(settings, new ManualClock()), mode, ROOMY, lost)) {
            List<Thread> threads = new ArrayList<>();
            for (int number = 0; number < THREADS; number++) {
                SplittableRandom random = new SplittableRandom(seed + number);
                List<String> ids = new ArrayList<>();
                for (int event = 0; event < EVENTS; event++) {
                    ids.add(number + "-" + event + "-" + "x".repeat(random.nextInt(400)));
                }
                expected.addAll(ids);
                threads.add(Thread.ofPlatform().start(() -> ids.forEach(id -> log.write(event(id)))));
            }
            for (Thread thread : threads) {
                thread.join();
            }
            // Closing waits only a few seconds. A file may vanish or end within a line meanwhile.
            await().ignoreExceptions().until(() -> written().size() >= expected.size());
        }
        List<String> written = written();
        assertThat(written.size()).as("seed " + seed).isEqualTo(THREADS * EVENTS);
        assertThat(new TreeSet<>(written).equals(expected)).as("seed " + seed).isTrue();
        assertThat(lost.total()).isZero();
    }

    private List<String> written() throws IOException {
        List<String> written = new ArrayList<>();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                assertThat(Files.size(file)).isLessThanOrEqualTo(4096);
                for (String line : Files.readAllLines(file)) {
                    JsonNode event = Json.read(line);
                    written.add(event.path("auditID").asText());
                }
            }
        }
        return written;
    }

    /** A disk that accepts nothing until the test opens it. */
    private static final class SlowFile implements LineFile {
        final CountDownLatch open = new CountDownLatch(1);
        final List<String> lines = new ArrayList<>();

        @Override
        public void write(byte[] line) throws IOException {
            try {
                open.await();
            } catch (InterruptedException e) {
                throw new IOException(e);
            }
            lines.add(Json.read(line).path("auditID").asText());
        }

        @Override
        public void close() {}
    }

    @Test
    void batchModeDropsWhatDoesNotFitAndCountsIt() {
        SlowFile disk = new SlowFile();
        long two = 2 * event("a").bytes();
        try (AuditLog log = new AuditLog(disk, Mode.BATCH, two, lost)) {
            for (String id : List.of("a", "b", "c", "d", "e")) {
                assertThat(log.write(event(id))).isCompletedWithValue(true);
            }
            assertThat(log.room()).isCompletedWithValue(true);
            assertThat(lost.total()).isEqualTo(3);
            disk.open.countDown();
        }
        assertThat(disk.lines).containsExactly("a", "b");
    }

    @Test
    void blockingModeLetsRequestsWait() {
        SlowFile disk = new SlowFile();
        try (AuditLog log = new AuditLog(disk, Mode.BLOCKING, 1, lost)) {
            assertThat(log.room()).isCompletedWithValue(true);
            CompletableFuture<Boolean> written = log.write(event("a"));
            CompletableFuture<Boolean> room = log.room();
            assertThat(written).isNotDone();
            assertThat(room).isNotDone();
            disk.open.countDown();
            await().untilAsserted(() -> assertThat(room).isCompletedWithValue(true));
            assertThat(written).isCompletedWithValue(true);
        }
        assertThat(disk.lines).containsExactly("a");
    }

    @Test
    void aFullDiskIsReported() {
        LineFile full = new LineFile() {
            @Override
            public void write(byte[] line) throws IOException {
                throw new IOException("No space left on device");
            }

            @Override
            public void close() {}
        };
        try (AuditLog log = new AuditLog(full, Mode.BLOCKING_STRICT, ROOMY, lost)) {
            assertThat(log.write(event("a")).join()).isFalse();
        }
        assertThat(lost.total()).isEqualTo(1);
    }
}
