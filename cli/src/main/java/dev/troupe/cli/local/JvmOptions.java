package dev.troupe.cli.local;

import com.sun.management.OperatingSystemMXBean;
import dev.troupe.host.process.Installation;
import dev.troupe.nodeprocess.jvm.VitalThreads;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The options of a node's JVM. They follow the machine, which nodes share with the pods.
 *
 * <p>ADR 28 gives the reasons for the choices of compiler and collector.
 */
public final class JvmOptions {
    /** The system property for the largest heap of a local cluster's nodes, in MiB. */
    public static final String HEAP = "troupe.node.heap-mebibytes";

    private static final int LEAST_HEAP_MEBIBYTES = 224;
    private static final int MAX_HEAP_MEBIBYTES = 4096;
    private static final int TRAINING_HEAP_MEBIBYTES = 320;
    private static final int HEAP_PART_OF_MEMORY = 4;
    private static final long BYTES_A_MEBIBYTE = 1L << 20;

    /** From this number of cores for each node, and with this heap, a node uses the JVM's own choices for servers. */
    private static final int MANY_CORES = 4;

    private static final int LARGE_HEAP_MEBIBYTES = 1024;

    /**
     * The initial size of the young generation. Objects that wait for an fsync must not be promoted out of it, because
     * garbage costs nothing there. A larger young generation has longer pauses, and all of it is resident.
     */
    private static final int YOUNG_MEBIBYTES = 16;

    /** The young generation grows with the old one, because each collection also scans a table of all old objects. */
    private static final int OLD_PER_YOUNG = 6;

    /** The maximum heap divided by this number limits the young generation's growth. */
    private static final int HEAP_PER_YOUNG = 16;

    private static final int MAX_YOUNG_MEBIBYTES = 64;

    private static final int FIRST_OLD_MEBIBYTES = 48;

    /** With these limits the optimizing compiler needs less than half of its usual time. */
    private static final List<String> BRIEF_OPTIMIZATION =
            List.of("-XX:MaxInlineLevel=4", "-XX:FreqInlineSize=60", "-XX:InlineSmallCode=600", "-XX:LoopOptsCount=5");

    /**
     * Uses only the client compiler (C1), and delays it. Without a spare core, compiling a method that runs only a few
     * hundred times costs more than it saves.
     */
    private static final List<String> LATE_CLIENT_COMPILER =
            List.of("-XX:TieredStopAtLevel=1", "-XX:Tier0InvokeNotifyFreqLog=9", "-XX:Tier0BackedgeNotifyFreqLog=12");

    /** A method with a profile in the cache is optimized after 2^12 calls. With fewer, a start would optimize too much. */
    private static final List<String> LATE_OPTIMIZATION =
            List.of("-XX:Tier2InvokeNotifyFreqLog=12", "-XX:Tier2BackedgeNotifyFreqLog=17");

    /**
     * The cache gets the profile of each method that the training run has optimized. With these options a few hundred calls
     * are enough, and no method waits for the compiler, whose result is not kept.
     */
    private static final List<String> EARLY_OPTIMIZATION = List.of(
            "-XX:TieredStopAtLevel=4",
            "-XX:Tier3InvocationThreshold=100",
            "-XX:Tier3InvokeNotifyFreqLog=8",
            "-XX:Tier3DelayOn=100000",
            "-XX:Tier4InvocationThreshold=700",
            "-XX:Tier4MinInvocationThreshold=400",
            "-XX:Tier4CompileThreshold=5000",
            "-XX:Tier4LoadFeedback=100000",
            "-XX:TieredCompileTaskTimeout=1000000",
            "-XX:MaxInlineLevel=0",
            "-XX:LoopOptsCount=5",
            "-XX:-DoEscapeAnalysis",
            "-XX:ReservedCodeCacheSize=128m");

    private JvmOptions() {}

    /**
     * @param home the checkout or the installed package, with the cache if the build has created one
     * @param nodes how many nodes share this machine
     */
    public static List<String> forNode(Path home, int nodes) {
        return forNode(home, nodes, Runtime.getRuntime().availableProcessors() / nodes, cache(home));
    }

    /**
     * For the one JVM of a simulated cluster without root. If it has no optimizing compiler, it needs none of the profiles in the
     * large cache.
     *
     * @param cores how many cores each of its nodes has
     */
    static List<String> forSimulation(Path home, int cores) {
        boolean small = cores <= 1 && Files.exists(simulationCache(home));
        return forNode(home, 1, cores, small ? simulationCache(home) : cache(home));
    }

    private static List<String> forNode(Path home, int nodes, int cores, Path cache) {
        long heap = Long.getLong(HEAP, maxHeapMebibytes(machineMemory(), nodes));
        List<String> options = common(home);
        options.addAll(sized(cores, heap));
        options.addAll(VitalThreads.JVM_OPTIONS);
        if (Files.exists(cache)) {
            options.addAll(LATE_OPTIMIZATION);
            options.add("-XX:AOTCache=" + cache);
            // A cache of other class files is ignored; that costs time, but is not worth a message at every start.
            options.add("-Xlog:aot=off");
            options.add("-Xlog:cds=off");
        }
        return options;
    }

    /**
     * The options of a run that creates a cache. It also works with another compiler, collector and heap, but not with
     * other common options.
     *
     * @param cache the file to create
     * @param withProfiles whether it gets the profiles for the optimizing compiler, which make it a tenth larger
     */
    public static List<String> forTraining(Path home, Path cache, boolean withProfiles) {
        List<String> options = common(home);
        options.addAll(List.of("-XX:+UseSerialGC", "-Xmx" + TRAINING_HEAP_MEBIBYTES + "m"));
        options.addAll(
                withProfiles ? EARLY_OPTIMIZATION : List.of("-XX:TieredStopAtLevel=1", "-XX:-AOTRecordTraining"));
        options.add("-XX:MaxMetaspaceSize=1g"); // writing the cache takes as much again as its classes
        options.add("-XX:AOTCacheOutput=" + cache);
        return options;
    }

    /** The path of the cache. */
    public static Path cache(Path home) {
        return new Installation(home).program().resolve("troupe.aot");
    }

    /** The path of a smaller cache, with only the classes that a simulated cluster without root needs. */
    public static Path simulationCache(Path home) {
        return cache(home).resolveSibling("simulation.aot");
    }

    /** A quarter of the memory for all nodes together: a node stores every object, and the rest is for pods. */
    static long maxHeapMebibytes(long memoryBytes, int nodes) {
        long part = memoryBytes / BYTES_A_MEBIBYTE / HEAP_PART_OF_MEMORY / nodes;
        return Math.clamp(part, LEAST_HEAP_MEBIBYTES, MAX_HEAP_MEBIBYTES);
    }

    /**
     * The options for compiler, collector and heap.
     *
     * @param cores the processor's cores for each node of the machine
     * @param heapMebibytes the largest heap
     */
    static List<String> sized(int cores, long heapMebibytes) {
        List<String> options = new ArrayList<>(List.of("-Xmx" + heapMebibytes + "m"));
        if (cores >= MANY_CORES && heapMebibytes >= LARGE_HEAP_MEBIBYTES) {
            options.addAll(List.of("-XX:+UseG1GC", "-Xms128m", "-XX:ReservedCodeCacheSize=128m"));
            return options;
        }
        options.addAll(List.of(
                "-XX:+UseSerialGC",
                "-XX:NewSize=" + YOUNG_MEBIBYTES + "m",
                "-XX:MaxNewSize=" + Math.clamp(heapMebibytes / HEAP_PER_YOUNG, YOUNG_MEBIBYTES, MAX_YOUNG_MEBIBYTES)
                        + "m",
                "-XX:NewRatio=" + OLD_PER_YOUNG,
                "-Xms" + (YOUNG_MEBIBYTES + FIRST_OLD_MEBIBYTES) + "m",
                "-XX:SurvivorRatio=6",
                // Returns memory after the first full collection, not after the fourth one.
                "-XX:-ShrinkHeapInSteps",
                // What survives one collection is mostly a stored object; copying it again would only take time.
                "-XX:MaxTenuringThreshold=1",
                "-XX:ReservedCodeCacheSize=64m",
                // No full collection for the code cache while less than this is used.
                "-XX:SweeperThreshold=60"));
        options.addAll(cores > 1 && heapMebibytes > LEAST_HEAP_MEBIBYTES ? BRIEF_OPTIMIZATION : LATE_CLIENT_COMPILER);
        return options;
    }

    private static long machineMemory() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system
                ? system.getTotalMemorySize()
                : 0;
    }

    private static List<String> common(Path home) {
        return new ArrayList<>(List.of(
                // The heap stays close to the size of its live objects, and grows only if necessary.
                "-XX:MinHeapFreeRatio=20",
                "-XX:MaxHeapFreeRatio=40",
                // Work on an object of 500 levels takes over 512 KiB. Only the part of a stack that is used takes
                // memory.
                // With ARM's pages of 64 KiB, the JVM keeps 320 KiB of each stack for itself.
                System.getProperty("os.arch").equals("aarch64") ? "-Xss2m" : "-Xss1536k",
                // Fewer misses in the processor's table of pages, which are expensive in virtual machines.
                "-XX:+UseTransparentHugePages",
                "-XX:+SegmentedCodeCache",
                "-Xlog:pagesize=off", // no warning if the kernel has none
                "-XX:+UseCompactObjectHeaders",
                "-XX:+ExitOnOutOfMemoryError",
                "-XX:MaxMetaspaceSize=160m",
                // Returns the memory that the compilers have freed; milliseconds.
                "-XX:TrimNativeHeapInterval=30000",
                // Otherwise the JVM rewrites all of the cache at each start, and has its own copy in memory.
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:ArchiveRelocationMode=0",
                // The cache gets no machine code: the JVM would run it on a processor that lacks its instructions.
                "-XX:-AOTAdapterCaching",
                "-XX:-AOTStubCaching",
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                // Netty would record a stack trace for a sample of its buffers.
                "-Dio.netty.leakDetection.level=disabled",
                "-Dio.netty.jfr.enabled=false", // its events would load the JDK's flight recorder at each start
                "-Dtroupe.home=" + home));
    }
}
