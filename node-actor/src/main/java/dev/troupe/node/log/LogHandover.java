package dev.troupe.node.log;

import dev.troupe.protocol.log.FailureLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * How the agent passes logs on to the archive, without waiting for it: it moves a file that it would delete into the
 * archive's directory {@code waiting}, under the name {@code UID_CONTAINER_ATTEMPT_ANYTHING}.
 */
public final class LogHandover {
    private static final FailureLog FAILURES = new FailureLog(LoggerFactory.getLogger(LogHandover.class), "node-agent");

    /** The runtime's name for the log of an instance, or for a rotated part of it. */
    public static final Pattern LOG_NAME = Pattern.compile("(\\d{1,9})\\.log(\\.[0-9-]+)?");

    /** The end of the name of a compressed file. */
    public static final String COMPRESSED = ".gz";

    /** A copy to another file system takes time, so only files of the usual size are copied. */
    private static final long MAX_COPY_BYTES = 16 << 20;

    private LogHandover() {}

    /** The archive's directory. It is beside that of the logs, to be on their file system but hidden from collectors. */
    public static Path archive(Path logs) {
        return logs.resolveSibling(logs.getFileName() + "-kept");
    }

    public static Path waiting(Path logs) {
        return archive(logs).resolve("waiting");
    }

    /** The uid in the name of the directory with a pod's logs. */
    public static String uid(Path podLogs) {
        String name = podLogs.getFileName().toString();
        return name.substring(name.lastIndexOf('_') + 1);
    }

    /** Hands over all logs in a pod's directory. Never fails. */
    public static void offerAll(Path podLogs) {
        try (Stream<Path> files = Files.walk(podLogs, 2)) {
            files.filter(file -> file.getNameCount() == podLogs.getNameCount() + 2)
                    .toList()
                    .forEach(LogHandover::offer);
        } catch (IOException | UncheckedIOException e) {
            FAILURES.warn("keep the logs in", podLogs, e);
        }
    }

    /** Hands over one file of a container's log. Never fails; the caller deletes the file if it is still there. */
    public static void offer(Path file) {
        Matcher name = LOG_NAME.matcher(file.getFileName().toString());
        Path container = file.getParent();
        Path podLogs = container == null ? null : container.getParent();
        Path logs = podLogs == null ? null : podLogs.getParent();
        if (container == null
                || podLogs == null
                || logs == null
                || !name.matches()
                || !Files.isDirectory(waiting(logs))
                || !Files.isDirectory(container, LinkOption.NOFOLLOW_LINKS)
                || !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        Path target = waiting(logs)
                .resolve(uid(podLogs) + '_' + container.getFileName() + '_' + name.group(1) + '_' + System.nanoTime());
        try {
            move(file, target);
        } catch (IOException e) {
            FAILURES.warn("keep the log", file, e);
        }
    }

    private static void move(Path file, Path target) throws IOException {
        try {
            Files.move(file, target, StandardCopyOption.ATOMIC_MOVE);
        } catch (AtomicMoveNotSupportedException otherFileSystem) {
            if (Files.size(file) > MAX_COPY_BYTES) {
                throw otherFileSystem;
            }
            Path draft = target.resolveSibling("." + System.nanoTime());
            try {
                Files.copy(file, draft, LinkOption.NOFOLLOW_LINKS, StandardCopyOption.COPY_ATTRIBUTES);
                Files.move(draft, target, StandardCopyOption.ATOMIC_MOVE);
            } finally {
                Files.deleteIfExists(draft);
            }
        }
    }
}
