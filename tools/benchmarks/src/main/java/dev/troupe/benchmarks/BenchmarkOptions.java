package dev.troupe.benchmarks;

import dev.troupe.benchmarks.cluster.BenchCluster;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The common options of the benchmarks. */
final class BenchmarkOptions {
    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description =
                    "The directory of a running cluster (default: a new isolated one, which is removed afterwards).")
    private @Nullable Path directory;

    @Option(names = "-n", paramLabel = "N", description = "The number of operations (default: by benchmark).")
    private int count;

    @Option(names = "-c", paramLabel = "N", description = "The number of parallel callers.")
    private int callers;

    BenchCluster open() throws IOException {
        return open(1);
    }

    /** @param nodes the number of nodes of a new cluster */
    BenchCluster open(int nodes) throws IOException {
        return BenchCluster.open(directory, nodes);
    }

    /** Whether a cluster or a number of operations was given. */
    boolean hasTarget() {
        return directory != null || count > 0;
    }

    int count(int otherwise) {
        return count > 0 ? count : otherwise;
    }

    int callers(int otherwise) {
        return callers > 0 ? callers : otherwise;
    }
}
