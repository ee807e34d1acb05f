package dev.troupe.benchmarks.measure;

import dev.troupe.host.process.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

/** What a node occupies at one moment. */
public final class NodeFootprint {
    private static final double MIB = 1 << 20;
    private static final double KIB_PER_MIB = 1024;

    private NodeFootprint() {}

    /**
     * The figures by their names. Collects the JVM's garbage.
     *
     * @param data the folder with the node's database and containers
     */
    public static Map<String, Double> of(NodeProcesses node, Path data) throws IOException {
        Path process = Path.of("/proc", Long.toString(node.jvm()));
        Map<String, Double> figures = new LinkedHashMap<>();
        figures.put("jvmMiB", node.residentKib(Part.JVM) / KIB_PER_MIB);
        figures.put("heapMiB", LiveHeap.bytes(node.jvm()) / MIB);
        figures.put("databaseMiB", node.proportionalKib(Part.DATABASE) / KIB_PER_MIB);
        figures.put("containerdMiB", node.residentKib(Part.CONTAINERD) / KIB_PER_MIB);
        figures.put("threads", entries(process.resolve("task")));
        figures.put("openFiles", entries(process.resolve("fd")));
        figures.put("mounts", (double)
                Files.readAllLines(process.resolve("mountinfo")).size());
        String used = Subprocess.output("du", "-skx", data.toString());
        figures.put("diskMiB", Long.parseLong(used.split("\\s", 2)[0]) / KIB_PER_MIB);
        return figures;
    }

    private static double entries(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return (double) files.count();
        }
    }
}
