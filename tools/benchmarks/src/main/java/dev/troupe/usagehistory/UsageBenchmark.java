package dev.troupe.usagehistory;

import dev.troupe.benchmarks.FixedFeed;
import dev.troupe.benchmarks.measure.PairedMeasurement;
import dev.troupe.containerjvm.JvmMeter;
import dev.troupe.host.file.FileTrees;
import dev.troupe.node.plan.config.PodPaths;
import dev.troupe.node.usage.ControlGroupReader;
import dev.troupe.node.usage.Counters;
import dev.troupe.node.usage.RunningContainer;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.usage.UsageQuery;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures what it costs a node to record generated readings of 100 pods. Each round records an hour. */
@Command(name = "usage", description = "Recording the usage of 100 pods, compared with formatting it as text.")
public final class UsageBenchmark implements Callable<Integer> {
    private static final Instant START = Instant.parse("2026-12-01T00:00:00Z");
    private static final int READINGS = 360;

    private final ThreadMXBean thread = ManagementFactory.getThreadMXBean();
    private final Map<StoredObject, List<RunningContainer>> running = new HashMap<>();
    private int recorded;

    @Option(names = "--hours", defaultValue = "9", description = "The number of rounds; 170 fill the files of a week.")
    private int hours;

    @Override
    public Integer call() throws Exception {
        Path directory = Files.createTempDirectory("troupe-bench");
        try {
            for (StoredObject pod : new FixedFeed().addPods()) {
                running.put(pod, List.of(new RunningContainer("id" + running.size(), "c", "", Instant.EPOCH, "")));
            }
            UsageRecorder recorder = new UsageRecorder(
                    "n",
                    new PodPaths(directory, directory),
                    new JvmMeter(new ControlGroupReader(directory), (_, _, _) -> {}),
                    Map::of);
            StringBuilder text = new StringBuilder();
            PairedMeasurement measured = PairedMeasurement.inTurns(
                    hours,
                    () -> hour(recorded++, (at, all) -> recorder.record(at, running, all, all.get("id0"))),
                    () -> hour(0, (_, all) -> text.replace(0, text.length(), all.toString())));
            System.out.printf(
                    "usage %s readAll.cpuMillis=%d readHour.cpuMillis=%d%n",
                    measured.line("cpuMillis"), read(recorder, hours, 1800), read(recorder, 1, 10));
        } finally {
            FileTrees.delete(directory);
        }
        return 0;
    }

    /** Returns the milliseconds of processor time for each reading. */
    private double hour(long hour, BiConsumer<Instant, Map<String, Counters>> keep) {
        long begin = thread.getCurrentThreadCpuTime();
        for (long n = hour * READINGS; n < (hour + 1) * READINGS; n++) {
            Instant at = START.plusSeconds(n * 10);
            Counters.Details details = new Counters.Details(0, 0, 0, 0, n * 100, n * 3, 0, 0, 0, 0);
            Map<String, Counters> all = new HashMap<>();
            for (int i = 0; i < running.size(); i++) {
                all.put("id" + i, new Counters(at, n * 987_654_321, (300L << 20) + n, details));
            }
            keep.accept(at, all);
        }
        return (thread.getCurrentThreadCpuTime() - begin) / 1e6 / READINGS;
    }

    private long read(UsageRecorder recorder, int lastHours, long step) {
        long end = START.getEpochSecond() + hours * 3600L;
        long begin = thread.getCurrentThreadCpuTime();
        recorder.read(new UsageQuery(end - lastHours * 3600L, end, step, "shop", 0, Set.of("Deployment/web-0")));
        return (thread.getCurrentThreadCpuTime() - begin) / 1_000_000;
    }
}
