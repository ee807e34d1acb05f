package dev.troupe.host.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * Detects the end of a process that may not be a child of this JVM. {@link ProcessHandle} reports a process as alive
 * until its parent has read its exit code. Some init processes do so seconds later, those of some containers never. It
 * also polls only every 300 ms.
 */
public final class ProcessExit {
    private static final long POLL_INTERVAL_NANOS = 5_000_000;

    /** Fields of {@code /proc/PID/stat}, counted from the first field after the name. */
    private static final int STATE = 0;

    private static final int THREADS = 17;

    private ProcessExit() {}

    /** Whether the process has ended, even if its parent has not read the exit code yet. */
    public static boolean hasEnded(ProcessHandle process) {
        return !process.isAlive() || isZombie(process.pid());
    }

    /**
     * Waits for the process's end.
     *
     * @return whether it has ended within {@code limit}; false at once when the thread is interrupted, and the
     *     interrupt status stays set
     */
    public static boolean await(ProcessHandle process, Duration limit) {
        long end = System.nanoTime() + limit.toNanos();
        while (!hasEnded(process)) {
            if (System.nanoTime() > end || Thread.currentThread().isInterrupted()) {
                return false;
            }
            LockSupport.parkNanos(POLL_INTERVAL_NANOS);
        }
        return true;
    }

    /** As {@link #await(ProcessHandle, Duration)}, with more time on a busy machine. */
    public static boolean await(ProcessHandle process, ElasticDeadline deadline) {
        while (!await(process, Duration.ofSeconds(1))) {
            if (deadline.hasPassed() || Thread.currentThread().isInterrupted()) {
                return false;
            }
        }
        return true;
    }

    /**
     * Reads {@code /proc/PID/stat} (proc_pid_stat(5)). The fields follow the name, which may contain any character. If
     * the first thread has ended but others have not, files and sockets are still open.
     */
    private static boolean isZombie(long pid) {
        try {
            String stat = Files.readString(Path.of("/proc", Long.toString(pid), "stat"), StandardCharsets.ISO_8859_1);
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
            return "ZX".contains(fields[STATE]) && Integer.parseInt(fields[THREADS]) <= 1;
        } catch (IOException gone) {
            return true;
        }
    }
}
