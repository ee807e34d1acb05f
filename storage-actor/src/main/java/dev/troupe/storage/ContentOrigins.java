package dev.troupe.storage;

import dev.troupe.api.Failures;
import dev.troupe.host.file.DurableFiles;
import dev.troupe.host.process.Subprocess;
import dev.troupe.storage.VolumeLocks.Held;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices that somebody has put other files in the place of a volume, also while the node was off. A volume's record has the inode and
 * the birth time of its file or directory, which no copy keeps, and its <i>origin</i>: the time since which the volume has had this
 * content. Call every method with the volume's lock held.
 */
record ContentOrigins(Path directory, Contents contents, InstantSource clock) {
    private static final Logger LOG = LoggerFactory.getLogger(ContentOrigins.class);

    /** Finds the file or directory of a volume. */
    @FunctionalInterface
    interface Contents {
        Path of(String volume) throws IOException;
    }

    /** The origin of a volume that exists. Without a record, it is the birth time. */
    Instant origin(String volume) throws IOException {
        Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
        String identity = identity(volume);
        List<String> known = read(volume);
        Instant origin = now;
        if (known.isEmpty()) {
            origin = Instant.ofEpochSecond(Long.parseLong(identity.split("[ .]", -1)[1]));
        } else if (known.getFirst().equals(identity)) {
            origin = Instant.parse(known.getLast());
        }
        if (origin.isAfter(now)) {
            origin = now; // the clock was set back, and later copies must not seem older
        }
        write(volume, identity, origin);
        return origin;
    }

    /** Keeps the origin although this node may give the volume another file until the result is closed. */
    Held keep(String volume) {
        try {
            if (Files.exists(file(volume))) {
                Instant origin = origin(volume);
                return () -> set(volume, origin);
            }
        } catch (IOException e) {
            warn(volume, e);
        }
        return () -> {};
    }

    /** The volume has come from another node, so it continues the copies that were made there. */
    void arrived(String volume) {
        set(volume, Instant.EPOCH);
    }

    void forget(String volume) throws IOException {
        Files.deleteIfExists(file(volume));
    }

    /** A failure must not stop a pod or a move. */
    private void set(String volume, Instant origin) {
        try {
            write(volume, identity(volume), origin);
        } catch (IOException e) {
            warn(volume, e);
        }
    }

    private static void warn(String volume, IOException failure) {
        LOG.warn(
                "cannot record the file of volume {}, so its standby copy may become an orphan: {}",
                volume,
                Failures.text(failure));
    }

    /** Not Java's creation time, which is the modification time if the file system has no birth time. stat says 0 then. */
    private String identity(String volume) throws IOException {
        String content = contents.of(volume).toString();
        return Subprocess.output("env", "LC_ALL=C", "stat", "-L", "-c", "%i %.9W", content)
                .strip();
    }

    private void write(String volume, String identity, Instant origin) throws IOException {
        if (!read(volume).equals(List.of(identity, origin.toString()))) {
            DurableFiles.createDirectories(directory);
            DurableFiles.write(file(volume), DurableFiles.Access.PRIVATE, identity + '\n' + origin);
        }
    }

    private List<String> read(String volume) throws IOException {
        return Files.exists(file(volume)) ? Files.readAllLines(file(volume)) : List.of();
    }

    private Path file(String volume) {
        return directory.resolve(volume + "@origin");
    }
}
