package dev.troupe.backup;

import dev.troupe.api.Failures;
import dev.troupe.backup.store.BackupPlace;
import dev.troupe.host.file.DurableFiles;
import dev.troupe.protocol.volume.copy.VolumeArchive;
import dev.troupe.protocol.volume.copy.VolumeCopy;
import dev.troupe.protocol.volume.copy.Words;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A control node's access to the volumes in its backup target. It holds nothing open between calls. */
public final class VolumeArchives implements VolumeArchive {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeArchives.class);
    private static final Duration EXPIRE_EVERY = Duration.ofHours(1);

    private final BackupSettings settings;
    private final BackupPlace place;
    private final InstantSource clock;
    private final Path own;

    /** One backup at a time limits restic's memory, and lets expiry get its lock. */
    private final Lock writing = new ReentrantLock(true);

    private Instant expired = Instant.EPOCH;

    private VolumeArchives(BackupSettings settings, BackupPlace place, InstantSource clock) {
        this.settings = settings;
        this.place = place;
        this.clock = clock;
        this.own = settings.node().data().resolve("volume-archive");
    }

    /** Empty without a target. It touches neither the disk nor the target. */
    public static Optional<VolumeArchive> of(BackupSettings settings, InstantSource clock) {
        return settings.place().map(place -> new VolumeArchives(settings, place, clock));
    }

    @Override
    public void store(VolumeCopy copy, Path file, Instant time) throws IOException {
        try {
            writing.lockInterruptibly();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while another volume was being backed up");
        }
        try {
            BackupKey key = BackupKey.ofCluster(settings.node().pki());
            try (Archive archive = new Archive(place, key)) {
                Instant oldestState = oldestState(archive);
                VolumeRepository volumes = volumes(archive);
                Path empty = prepare(volumes, key);
                try {
                    volumes.add(copy, file, time, empty);
                } finally {
                    // A full target may only need room.
                    expire(volumes, oldestState);
                }
            }
        } finally {
            writing.unlock();
        }
    }

    private Instant oldestState(Archive archive) throws IOException {
        List<BackupFile> fulls = archive.fulls();
        if (fulls.isEmpty()) {
            throw new IOException(place + " has no backup of this cluster's objects. If it is a share, mount it on "
                    + settings.node().name() + "; otherwise see troupe status");
        }
        return fulls.getFirst().time();
    }

    /**
     * Creates the repository, unless this node has seen one in this place: the mount point of a share is a folder too.
     *
     * @return the empty file that records this
     */
    private Path prepare(VolumeRepository volumes, BackupKey key) throws IOException {
        byte[] location = (place.text() + key.cluster()).getBytes(StandardCharsets.UTF_8);
        Path seen = own.resolve("seen-" + UUID.nameUUIDFromBytes(location));
        boolean exists = volumes.exists();
        if (Files.exists(seen)) {
            if (!exists) {
                throw new IOException("the backups of volumes have vanished from " + place + ". If it is a share, mount"
                        + " it. To begin again without them, delete " + seen + " on "
                        + settings.node().name());
            }
            return seen;
        }
        Path empty = own.resolve("empty");
        DurableFiles.createDirectories(own);
        DurableFiles.write(empty, DurableFiles.Access.PRIVATE, "");
        if (!exists) {
            volumes.create(empty, clock.instant());
        }
        DurableFiles.rename(empty, seen);
        return seen;
    }

    /** Volumes reach as far back as the objects, whose expiry allows for a clock that has jumped. */
    private void expire(VolumeRepository volumes, Instant oldestState) {
        Instant now = clock.instant();
        if (Duration.between(expired, now).abs().compareTo(EXPIRE_EVERY) < 0
                || Thread.currentThread().isInterrupted()) {
            return;
        }
        try {
            volumes.expire(Collections.min(List.of(oldestState, now.minus(settings.retention()))));
            expired = now;
        } catch (IOException e) {
            LOG.warn("expired backups of volumes stay until the next backup: {}", Failures.text(e));
        }
    }

    @Override
    public Instant fetch(VolumeCopy copy, Path file) throws IOException {
        String wanted = copy.sourceBackup();
        try (Archive archive =
                new Archive(place, BackupKey.ofCluster(settings.node().pki()))) {
            VolumeRepository volumes = volumes(archive);
            VolumeBackup backup = volumes.list().reversed().stream()
                    .filter(each -> each.volume().equals(copy.volume()) && each.matches(wanted))
                    .findFirst()
                    .orElseThrow(() -> new IOException(place + " has no backup "
                            + (wanted.equals("latest") ? "" : wanted + ' ') + "of the volume " + copy.volume()
                            + "; see troupe backup volumes"));
            if (backup.form() != copy.form()) {
                throw new IOException("the backup " + backup.id() + " has the form " + Words.of(backup.form())
                        + ", not " + Words.of(copy.form()));
            }
            volumes.read(backup, file);
            return backup.time();
        }
    }

    private VolumeRepository volumes(Archive archive) {
        return archive.volumes(Optional.of(own.resolve("cache")));
    }
}
