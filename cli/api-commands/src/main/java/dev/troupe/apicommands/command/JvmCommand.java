package dev.troupe.apicommands.command;

import dev.troupe.api.GoDuration;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.apicommands.jvm.DumpDownload;
import dev.troupe.apicommands.jvm.PrintedLines;
import dev.troupe.host.file.DurableFiles;
import dev.troupe.pki.client.RestClient;
import dev.troupe.protocol.node.DumpRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code troupe jvm}. */
@Command(
        name = "jvm",
        description =
                "Brings a thread dump, a heap dump or a flight recording of a pod's JVM to this machine. Needs the right to exec.",
        subcommands = {JvmCommand.Threads.class, JvmCommand.Heap.class, JvmCommand.Recording.class})
public final class JvmCommand implements Callable<Integer> {
    private static final int USAGE = 2;

    @Override
    public Integer call() {
        System.err.println("troupe jvm threads POD\ntroupe jvm heap POD\ntroupe jvm record POD");
        return USAGE;
    }

    /** What the three commands share. */
    static final class Target {
        @Mixin
        private ClusterOptions cluster = new ClusterOptions();

        @Parameters(paramLabel = "POD", description = "The pod, as web-0 or pod/web-0.")
        private String pod = "";

        @Option(
                names = {"-n", "--namespace"},
                paramLabel = "NAMESPACE",
                description = "The pod's namespace (default: that of the context).")
        private @Nullable String namespace;

        @Option(
                names = {"-c", "--container"},
                paramLabel = "NAME",
                description = "The container, if the pod has several.")
        private String container = "";

        @Option(
                names = {"-o", "--output"},
                paramLabel = "FILE",
                description =
                        "A new file, which only you can read (default: POD.hprof, POD.jfr, or standard output for threads).")
        private String file = "";

        private String podName() {
            String name = pod.replaceFirst("^(pods?|po)/", "");
            if (name.isEmpty() || name.contains("/")) {
                throw new IllegalArgumentException("specify a pod as NAME or pod/NAME, not as \"" + pod + '"');
            }
            return name;
        }

        /**
         * @param suffix that of the default file; empty for standard output
         * @param cost is said before anything happens
         */
        int download(DumpRequest.Kind kind, Duration duration, String suffix, String cost) throws IOException {
            ResourceKey key = new ResourceKey(Resources.PODS, cluster.namespace(namespace), podName());
            String target = file.isEmpty() && !suffix.isEmpty() ? key.name() + suffix : file;
            if (!target.isEmpty() && Files.exists(Path.of(target), LinkOption.NOFOLLOW_LINKS)) {
                throw new IllegalArgumentException(target + " exists already; name another file with -o");
            }
            try (RestClient api = VolumeCommand.client(cluster)) {
                System.err.println(cost);
                DumpDownload download =
                        new DumpDownload(api, new DumpRequest(key, container, kind, duration), System.err::println);
                if (target.isEmpty()) {
                    download.copyTo(new PrintedLines(System.out));
                } else {
                    Path path = Path.of(target).toAbsolutePath();
                    DurableFiles.write(path, DurableFiles.Access.PRIVATE, download::copyTo);
                    System.err.println("Wrote " + target + " (" + DumpDownload.size(Files.size(path)) + ").");
                }
            }
            return 0;
        }
    }

    @Command(
            name = "threads",
            description = "Prints the stacks and locks of the JVM's threads.",
            mixinStandardHelpOptions = true)
    static final class Threads implements Callable<Integer> {
        @Mixin
        private Target target = new Target();

        @Override
        public Integer call() throws IOException {
            return target.download(
                    DumpRequest.Kind.THREADS,
                    Duration.ZERO,
                    "",
                    "This pauses the application briefly, usually for milliseconds.");
        }
    }

    @Command(
            name = "heap",
            description = "Writes the live objects of the JVM's heap to a file.",
            mixinStandardHelpOptions = true)
    static final class Heap implements Callable<Integer> {
        @Mixin
        private Target target = new Target();

        @Override
        public Integer call() throws IOException {
            return target.download(
                    DumpRequest.Kind.HEAP,
                    Duration.ZERO,
                    ".hprof",
                    "This pauses the application for a full garbage collection and the dump: some seconds for each GiB of objects,"
                            + " and longer under a CPU limit. Its probes fail meanwhile. The file contains its secrets.");
        }
    }

    @Command(
            name = "record",
            description = "Writes a recording of the JVM's flight recorder to a file.",
            mixinStandardHelpOptions = true)
    static final class Recording implements Callable<Integer> {
        @Mixin
        private Target target = new Target();

        @Option(
                names = "--duration",
                paramLabel = "TIME",
                description = "How long to record, from 1s to 10m (default: 30s).")
        private String duration = "30s";

        @Override
        public Integer call() throws IOException {
            Duration time = GoDuration.parse(duration);
            if (time.toSeconds() < 1 || time.compareTo(DumpRequest.LONGEST_RECORDING) > 0) {
                throw new IllegalArgumentException("--duration must be from 1s to 10m, not " + duration);
            }
            return target.download(
                    DumpRequest.Kind.RECORD,
                    time,
                    ".jfr",
                    "For " + time.toSeconds()
                            + " s, this takes a few percent of the application's CPU, and up to 64 MiB of its memory,"
                            + " of which it keeps a part. The file contains its environment variables.");
        }
    }
}
