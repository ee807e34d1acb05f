package dev.troupe.chaos.local;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.troupe.api.Json;
import dev.troupe.host.file.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The file that lists the hosts that a run must still repair. A host is listed before it is broken, so that another
 * process can repair it if the run is killed.
 */
final class RepairList {
    private static final long NO_PROCESS = 0;

    /** The place of the start time in {@code /proc/PID/stat}, counted from the field after the program's name. */
    private static final int START_FIELD = 19;

    /** A host that is broken. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Entry(String host) {}

    /**
     * The content of the file.
     *
     * @param pid of the process that runs the scenario
     * @param startTicks when that process started, in clock ticks since the boot; null if the cluster was stopped
     * @param namespace that the run has created for its clients
     */
    record Content(long pid, @Nullable String startTicks, String namespace, List<Entry> damage) {
        /** The process, if it still runs. Its pid may have passed to another program, or to the run of another cluster. */
        Optional<ProcessHandle> process() {
            return ProcessHandle.of(pid).filter(ProcessHandle::isAlive).filter(_ -> isTheRun());
        }

        private boolean isTheRun() {
            try {
                String command = Files.readString(Path.of("/proc", Long.toString(pid), "cmdline"));
                boolean isRun = command.contains("\0chaos\0run\0")
                        || command.contains("\0chaos\0serve\0")
                        || command.contains("\0test-host\0");
                return isRun && startTicksOf(pid).equals(startTicks);
            } catch (IOException gone) {
                return false;
            }
        }

        boolean wasClusterStopped() {
            return pid == NO_PROCESS;
        }
    }

    private final Path file;
    private final String namespace;
    private final List<Entry> damage = new ArrayList<>();

    /** Creates the file for this process. */
    RepairList(Path file, String namespace) {
        this.file = file;
        this.namespace = namespace;
        write();
    }

    static Optional<Content> read(Path file) {
        try {
            return Files.exists(file)
                    ? Optional.of(Json.mapper().readValue(file.toFile(), Content.class))
                    : Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }

    synchronized void add(Entry begun) {
        damage.add(begun);
        write();
    }

    synchronized void remove(Entry repaired) {
        damage.remove(repaired);
        write();
    }

    private void write() {
        long pid = ProcessHandle.current().pid();
        try {
            write(file, new Content(pid, startTicksOf(pid), namespace, damage));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
    }

    private static void write(Path file, Content content) throws IOException {
        DurableFiles.write(
                file, DurableFiles.Access.PRIVATE, Json.toTree(content).toString());
    }

    /**
     * Returns the start time of a process in clock ticks since boot, which does not change when the system clock is
     * set.
     */
    static String startTicksOf(long pid) throws IOException {
        String stat = Files.readString(Path.of("/proc", Long.toString(pid), "stat"));
        return stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[START_FIELD];
    }

    /** Leaves only the namespace on record, or nothing if the disk is full, which must not keep a cluster from stopping. */
    static void forgetHosts(Path file) {
        Optional<Content> open = read(file);
        if (open.isEmpty()) {
            return;
        }
        try {
            write(file, new Content(NO_PROCESS, null, open.get().namespace(), List.of()));
        } catch (IOException unwritable) {
            delete(file);
        }
    }

    /** Everything is repaired. */
    static void delete(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot delete " + file, e);
        }
    }
}
