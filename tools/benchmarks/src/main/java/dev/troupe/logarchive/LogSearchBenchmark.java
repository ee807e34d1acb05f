package dev.troupe.logarchive;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.benchmarks.FixedFeed;
import dev.troupe.benchmarks.measure.PairedMeasurement;
import dev.troupe.host.file.FileTrees;
import dev.troupe.httpserver.Query;
import dev.troupe.kubeletapi.LogSearches;
import dev.troupe.node.disk.DiskSpace;
import dev.troupe.node.log.LogHandover;
import dev.troupe.node.plan.config.PodPaths;
import dev.troupe.protocol.node.LogSearch;
import dev.troupe.protocol.object.StoredObject;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Flow;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

/** Measures a node with 100 pods and 200 MB of kept logs: the cost of keeping, and a search against {@code zgrep}. */
@Command(name = "log-search", description = "A search in 200 MB of kept logs, compared with zgrep.")
public final class LogSearchBenchmark implements Callable<Integer> {
    private static final DiskSpace ROOMY = new DiskSpace(100L << 30, 90L << 30, 1000, 900);
    private static final int LINES = 15_000;
    private static final int ROUNDS = 3;
    private static final int IDLE_SECONDS = 600;

    private final ThreadMXBean thread = ManagementFactory.getThreadMXBean();
    private final Random random = new Random(1);
    private Instant now = Instant.now();

    @Override
    public Integer call() throws Exception {
        Path directory = Files.createTempDirectory("troupe-bench");
        PodPaths paths = new PodPaths(directory.resolve("pods"), Files.createDirectory(directory.resolve("logs")));
        Config node = ConfigFactory.load().getConfig("troupe.node");
        try (LogArchive archive = new LogArchive("n", paths, ArchiveSettings.of(node, Duration.ofDays(7)))) {
            FixedFeed feed = new FixedFeed();
            List<StoredObject> pods = feed.addPods();
            archive.open(feed, () -> now);
            for (StoredObject pod : pods) {
                write(paths.podLogs("shop", pod.key().name(), pod.header().uid()));
            }
            long begin = thread.getCurrentThreadCpuTime();
            while (!new ArchiveFiles(paths).waiting().isEmpty()) {
                archive.round(ROOMY, false);
            }
            long compressed = thread.getCurrentThreadCpuTime();
            for (int second = 0; second < IDLE_SECONDS; second++) {
                now = now.plusSeconds(1);
                archive.round(ROOMY, false);
            }
            long idle = (thread.getCurrentThreadCpuTime() - compressed) / IDLE_SECONDS;
            List<Path> files;
            try (Stream<Path> all = Files.walk(directory)) {
                files = all.filter(file -> file.toString().endsWith(".gz")).toList();
            }
            System.out.printf(
                    "log-search kept.MB=%d compress.cpuMillis=%d idleSecond.cpuMicros=%d%n",
                    files.stream().mapToLong(file -> file.toFile().length()).sum() / 1_000_000,
                    (compressed - begin) / 1_000_000,
                    idle / 1000);
            compare(archive, files, "timeout", false);
            compare(archive, files, "time(out|d out) after [0-9]+", true);
        } finally {
            FileTrees.delete(directory);
        }
        return 0;
    }

    private void write(Path podLogs) throws IOException {
        StringBuilder log = new StringBuilder();
        for (int age = LINES; age > 0; age--) {
            log.append(now.minusSeconds(age).plusNanos(random.nextInt(1_000_000_000)))
                    .append(" stdout F level=info method=GET path=/api/orders/" + random.nextInt(100_000))
                    .append(" status=200 trace=" + Long.toHexString(random.nextLong()))
                    .append(random.nextInt(1000) == 0 ? " msg=timeout after 30 s\n" : " msg=request served\n");
        }
        Path container = Files.createDirectories(podLogs.resolve("c"));
        LogHandover.offer(Files.writeString(container.resolve("0.log"), log));
    }

    private static void compare(LogArchive archive, List<Path> files, String text, boolean regex) throws Exception {
        List<String> zgrep = new ArrayList<>(List.of("zgrep", "-h", regex ? "-E" : "-F", text));
        files.forEach(file -> zgrep.add(file.toString()));
        LogSearch search = LogSearches.read(Query.parse(
                "namespace=shop&regex=" + regex + "&grep=" + URLEncoder.encode(text, StandardCharsets.UTF_8)));
        Set<Long> counts = new HashSet<>();
        PairedMeasurement measured = PairedMeasurement.inTurns(
                ROUNDS,
                () -> seconds(counts, () -> answer(archive, search)),
                () -> seconds(counts, () -> new ProcessBuilder(zgrep).start().getInputStream()));
        if (counts.size() > 1) {
            throw new IllegalStateException("the searches have found different numbers of lines: " + counts);
        }
        System.out.println("log-search regex=" + regex + ' ' + measured.line("seconds"));
    }

    private static InputStream answer(LogArchive archive, LogSearch search) {
        HttpResponse.BodySubscriber<InputStream> body = HttpResponse.BodySubscribers.ofInputStream();
        archive.search(search).subscribe(new Flow.Subscriber<>() {
            @Override
            public void onSubscribe(Flow.Subscription subscription) {
                body.onSubscribe(subscription);
            }

            @Override
            public void onNext(ByteBuffer chunk) {
                body.onNext(List.of(chunk));
            }

            @Override
            public void onError(Throwable failure) {
                body.onError(failure);
            }

            @Override
            public void onComplete() {
                body.onComplete();
            }
        });
        return body.getBody().toCompletableFuture().join();
    }

    private static double seconds(Set<Long> counts, Callable<InputStream> search) throws Exception {
        long begin = System.nanoTime();
        try (InputStream found = search.call()) {
            String text = new String(found.readAllBytes(), StandardCharsets.UTF_8);
            counts.add(text.lines().filter(line -> line.contains("msg=")).count());
        }
        return (System.nanoTime() - begin) / 1e9;
    }
}
