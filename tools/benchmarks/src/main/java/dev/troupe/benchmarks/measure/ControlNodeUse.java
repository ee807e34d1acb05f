package dev.troupe.benchmarks.measure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * What a control node has used: since its start, or between two readings.
 *
 * @param cpuMillis of its JVM and its database
 * @param sentBytes through its network device
 */
public record ControlNodeUse(double seconds, double cpuMillis, double sentBytes) {
    private static final String DEVICE = "eth0:";
    private static final int SENT_COLUMN = 8;
    private static final double NANOS_PER_SECOND = 1e9;
    private static final double KIB_A_MIB = 1024;

    /** Takes a reading. */
    public static ControlNodeUse of(NodeProcesses node) throws IOException {
        return new ControlNodeUse(
                System.nanoTime() / NANOS_PER_SECOND,
                node.cpuMillis(Part.JVM) + node.cpuMillis(Part.DATABASE),
                field(node.jvm(), "net/dev", DEVICE, SENT_COLUMN));
    }

    /** The use since an earlier reading. */
    public ControlNodeUse since(ControlNodeUse earlier) {
        return new ControlNodeUse(
                seconds - earlier.seconds, cpuMillis - earlier.cpuMillis, sentBytes - earlier.sentBytes);
    }

    /** Without what an idle node uses in the same time. */
    public ControlNodeUse above(ControlNodeUse idle) {
        double times = seconds / idle.seconds;
        return new ControlNodeUse(seconds, cpuMillis - times * idle.cpuMillis, sentBytes - times * idle.sentBytes);
    }

    /** Of one core. */
    public double percent() {
        return cpuMillis / seconds / 10;
    }

    /** The largest resident memory that a process has had since its start, or since {@link #resetPeak}. */
    public static double peakMebibytes(long pid) throws IOException {
        return field(pid, "status", "VmHWM:", 0) / KIB_A_MIB;
    }

    /** Sets the peak to the present resident memory. */
    public static void resetPeak(long pid) throws IOException {
        Files.writeString(Path.of("/proc", Long.toString(pid), "clear_refs"), "5");
    }

    private static long field(long pid, String file, String label, int column) throws IOException {
        return Files.readAllLines(Path.of("/proc", Long.toString(pid), file)).stream()
                .map(String::strip)
                .filter(line -> line.startsWith(label))
                .map(line ->
                        Long.parseLong(line.substring(label.length()).strip().split("\\s+", -1)[column]))
                .findFirst()
                .orElseThrow(() -> new IOException("no " + label + " in " + file + " of the process " + pid));
    }
}
