package dev.troupe.node.log;

import dev.troupe.api.Failures;
import dev.troupe.node.plan.config.CollectorPaths;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The host's {@code /var/log/pods} and {@code /var/log/containers}, on which containers get their node's folders. Those
 * that exist are left as they are. Those that Troupe has created contain a mark of each node that needs them, and the last
 * node removes them: an earlier removal would unmount the folders of the others' containers. Every method blocks.
 */
public final class LogMountPoints {
    private static final Logger LOG = LoggerFactory.getLogger(LogMountPoints.class);
    private static final String MARK = ".troupe-";

    private final Path hostLogs;
    private final String mark;

    /** @param state the agent's state folder, which identifies the node */
    public LogMountPoints(Path state) {
        this(CollectorPaths.LOGS, state);
    }

    LogMountPoints(Path hostLogs, Path state) {
        this.hostLogs = hostLogs;
        this.mark = MARK
                + UUID.nameUUIDFromBytes(
                        state.toAbsolutePath().normalize().toString().getBytes(StandardCharsets.UTF_8));
    }

    /** Makes sure that one of the two folders exists; false if a container cannot have a mount there. */
    public boolean claim(Path path) {
        Path folder = onHost(path);
        try {
            if (!hostLogs.toRealPath().equals(hostLogs) || Files.isSymbolicLink(folder)) {
                throw new IOException("the path contains a symbolic link");
            }
            if (create(folder) || isOurs(folder)) {
                Files.createDirectories(folder.resolve(mark));
            }
            return true;
        } catch (IOException e) {
            LOG.warn("a container does not get this node's logs at {}: {}", folder, Failures.text(e));
            return false;
        }
    }

    private Path onHost(Path path) {
        return hostLogs.resolve(CollectorPaths.LOGS.relativize(path));
    }

    private static boolean create(Path folder) throws IOException {
        try {
            Files.createDirectory(folder);
            return true;
        } catch (FileAlreadyExistsException exists) {
            return false;
        }
    }

    private static boolean isOurs(Path folder) throws IOException {
        try (DirectoryStream<Path> marks = Files.newDirectoryStream(folder, MARK + '*')) {
            return marks.iterator().hasNext();
        }
    }

    /** Undoes {@link #claim}, when the node's containers have stopped. */
    public void release() throws IOException {
        for (Path path : List.of(CollectorPaths.PODS, CollectorPaths.CONTAINERS)) {
            Path folder = onHost(path);
            if (Files.exists(folder.resolve(mark))) {
                Files.delete(folder.resolve(mark));
                try {
                    Files.deleteIfExists(folder);
                } catch (DirectoryNotEmptyException inUse) {
                    LOG.debug("{} stays for others", folder);
                }
            }
        }
    }
}
