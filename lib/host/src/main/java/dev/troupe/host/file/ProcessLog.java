package dev.troupe.host.file;

import dev.troupe.api.Failures;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file to which another process appends its output. That process cannot be told to open a new file, so the content is
 * moved, and the file stays. A line that is written at this very moment may be lost.
 *
 * @param older the file that takes the last {@code maxBytes} of the content
 */
public record ProcessLog(Path file, Path older, int maxBytes) {
    private static final Logger LOG = LoggerFactory.getLogger(ProcessLog.class);

    /** Empties the file if it is too large, also if the disk has no room for its content. Logs a failure. */
    public void rotate() {
        if (file.toFile().length() <= maxBytes) {
            return;
        }
        try {
            byte[] newest = new byte[maxBytes];
            try (RandomAccessFile log = new RandomAccessFile(file.toFile(), "rw")) {
                log.seek(log.length() - maxBytes);
                log.readFully(newest);
                log.setLength(0);
            }
            DurableFiles.write(older, DurableFiles.Access.PRIVATE, newest);
        } catch (IOException e) {
            LOG.warn("cannot rotate {}: {}", file, Failures.text(e));
        }
    }
}
