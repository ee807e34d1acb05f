package dev.troupe.server.jvm;

import dev.troupe.api.Failures;
import dev.troupe.host.process.Subprocess;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prefers the JVM's garbage collection to all other work of the machine. The JVM stands still meanwhile. On a busy machine
 * that could take seconds instead of milliseconds, and the other nodes would consider this one dead.
 */
public final class CollectorPriority {
    private static final Logger LOG = LoggerFactory.getLogger(CollectorPriority.class);

    /**
     * The threads that collect garbage, as Linux names them: the serial collector's, which also starts those of others,
     * and the first one of these.
     */
    private static final Set<String> THREADS = Set.of("VM Thread", "GC Thread#0");

    private static final String NICENESS = "-15";

    private CollectorPriority() {}

    /** Needs root; without it the priority stays as it is. */
    public static void raise() {
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc/self/task"))) {
            for (Path thread : threads) {
                if (THREADS.contains(Files.readString(thread.resolve("comm")).strip())) {
                    Subprocess.output(
                            "renice", "-n", NICENESS, "-p", thread.getFileName().toString());
                }
            }
        } catch (IOException e) {
            LOG.info("cannot raise the priority of the garbage collection: {}", Failures.text(e));
        }
    }
}
