package dev.troupe.benchmarks;

import static dev.troupe.benchmarks.ScaleBenchmark.print;

import dev.troupe.benchmarks.cluster.BenchCluster;
import dev.troupe.benchmarks.fleet.Fleet;
import dev.troupe.benchmarks.measure.ControlNodeUse;
import dev.troupe.benchmarks.measure.Latencies;
import dev.troupe.benchmarks.measure.LiveHeap;
import dev.troupe.benchmarks.measure.NodeProcesses;
import dev.troupe.benchmarks.measure.Part;
import dev.troupe.benchmarks.measure.Waiting;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;

/** What workers, their pods and the change of an endpoint cost the first control node, while a fleet grows. */
final class WorkerCosts {
    private static final int CHANGES = 20;
    private static final double KIB = 1024;
    private static final double MICROS_A_MILLI = 1000;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /** For the writes and the compilations that follow a load. */
    private static final Duration SETTLING = Duration.ofSeconds(5);

    private final NodeProcesses node;
    private final Fleet fleet;
    private final FleetLoad load;
    private final int podsOfAWorker;
    private final Duration idleTime;
    private final ControlNodeUse withoutWorkers;

    /** Measures the node without workers. */
    WorkerCosts(BenchCluster cluster, Fleet fleet, FleetLoad load, int podsOfAWorker, Duration idleTime)
            throws IOException, InterruptedException {
        this.node = cluster.processes();
        this.fleet = fleet;
        this.load = load;
        this.podsOfAWorker = podsOfAWorker;
        this.idleTime = idleTime;
        this.withoutWorkers = idle();
        print("scale workers=0 idle.percent=%.1f", withoutWorkers.percent());
    }

    /** Adds workers, then their pods, and prints the figures of this size. Returns the second after the last one joined. */
    Instant measure(int workers) throws IOException, InterruptedException {
        int added = workers - fleet.size();
        long heap = addWorkers(workers, added);
        Instant registered = Instant.now().plusSeconds(1);
        addPods(workers, added * podsOfAWorker, heap);
        ControlNodeUse idle = idle();
        ControlNodeUse ofWorkers = idle.above(withoutWorkers);
        print(
                "scale workers=%d idle.percent=%.1f idleOfAWorker.percent=%.4f sentToAWorker.B/s=%.0f",
                workers,
                idle.percent(),
                ofWorkers.percent() / workers,
                ofWorkers.sentBytes() / ofWorkers.seconds() / workers);
        changeEndpoints(workers, idle);
        return registered;
    }

    /** Returns the live heap afterwards. */
    private long addWorkers(int workers, int added) throws IOException, InterruptedException {
        long heapBefore = LiveHeap.bytes(node.jvm());
        long residentBefore = node.residentKib(Part.JVM);
        long begin = System.nanoTime();
        fleet.growTo(workers);
        Waiting.until("registered workers", workers, POLL_INTERVAL, fleet::registered);
        double seconds = Waiting.secondsSince(begin);
        long heap = LiveHeap.bytes(node.jvm());
        print(
                "scale workers=%d joined.s=%.1f heapOfAWorker.KiB=%.0f residentOfAWorker.KiB=%d",
                workers,
                seconds,
                (heap - heapBefore) / KIB / added,
                (node.residentKib(Part.JVM) - residentBefore) / added);
        return heap;
    }

    private void addPods(int workers, int added, long heapBefore) throws IOException, InterruptedException {
        ControlNodeUse before = ControlNodeUse.of(node);
        load.scaleTo(workers * podsOfAWorker);
        ControlNodeUse used = ControlNodeUse.of(node).since(before);
        long heap = LiveHeap.bytes(node.jvm());
        print(
                "scale workers=%d pods=%d ready/s=%.0f cpuOfAPod.ms=%.1f heapOfAPod.KiB=%.1f liveHeap.MiB=%.0f resident.MiB=%.0f",
                workers,
                workers * podsOfAWorker,
                added / used.seconds(),
                used.cpuMillis() / added,
                (heap - heapBefore) / KIB / added,
                heap / KIB / KIB,
                node.residentKib(Part.JVM) / KIB);
    }

    private ControlNodeUse idle() throws IOException, InterruptedException {
        Thread.sleep(SETTLING);
        ControlNodeUse before = ControlNodeUse.of(node);
        Thread.sleep(idleTime);
        return ControlNodeUse.of(node).since(before);
    }

    private void changeEndpoints(int workers, ControlNodeUse idle) throws IOException, InterruptedException {
        Latencies latencies = new Latencies();
        ControlNodeUse before = ControlNodeUse.of(node);
        for (int i = 0; i < CHANGES; i++) {
            long begin = System.nanoTime();
            load.changeEndpoint();
            latencies.add(System.nanoTime() - begin);
        }
        ControlNodeUse used = ControlNodeUse.of(node).since(before).above(idle);
        print(
                "scale workers=%d endpoint.cpu.ms=%.1f endpoint.cpuForAWorker.micros=%.0f endpoint.sentToAWorker.B=%.0f %s",
                workers,
                used.cpuMillis() / CHANGES,
                used.cpuMillis() * MICROS_A_MILLI / CHANGES / workers,
                used.sentBytes() / CHANGES / workers,
                latencies.line("endpoint.untilAllHaveIt"));
    }
}
