package dev.troupe.backup;

import dev.troupe.api.Failures;
import dev.troupe.backup.store.BackupTarget;
import dev.troupe.host.file.DurableFiles;
import dev.troupe.protocol.volume.copy.ApiEnumNames;
import dev.troupe.protocol.volume.copy.VolumeArchive;
import dev.troupe.protocol.volume.copy.VolumeBlocks;
import dev.troupe.protocol.volume.copy.VolumeCopy;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A control node's access to the volumes in its backup target. It holds nothing open between calls. */
public final class VolumeArchives implements VolumeArchive {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeArchives.class);

    private final BackupSettings settings;
    private final BackupTarget place;
    private final InstantSource clock;
    private final Path own;

    /** Names the {@link #seen} file of the last backup, so that a return to an earlier target is noticed. */
    private final Path lastUsed;

    private volatile Instant expired = Instant.EPOCH;

    private VolumeArchives(BackupSettings settings, BackupTarget place, InstantSource clock) {
        this.settings = settings;
        this.place = place;
        this.clock = clock;
        this.own = settings.node().data().resolve("volume-archive");
        this.lastUsed = own.resolve("last-used");
    }

    /** Empty without a target. It touches neither the disk nor the target. */
    public static Optional<VolumeArchive> of(BackupSettings settings, InstantSource clock) {
        return settings.place().map(place -> new VolumeArchives(settings, place, clock));
    }

    @Override
    public Instant since() throws IOException {
        Path seen = seen(key());
        boolean hasChanged = Files.exists(lastUsed)
                && !own.resolve(Files.readString(lastUsed)).equals(seen);
        return hasChanged || !Files.exists(seen)
                ? Instant.MAX
                : Files.getLastModifiedTime(seen).toInstant().truncatedTo(ChronoUnit.SECONDS);
    }

    @Override
    public void prepare() throws IOException {
        Instant began = clock.instant();
        BackupKey key = key();
        Path seen = seen(key);
        boolean isNew = since().isAfter(began);
        try (Archive archive = new Archive(place, key)) {
            Instant oldestState = oldestState(archive);
            VolumeRepository volumes = volumes(archive);
            create(volumes, seen);
            if (isNew) {
                Files.setLastModifiedTime(seen, FileTime.from(began));
                DurableFiles.write(lastUsed, DurableFiles.Access.PRIVATE, String.valueOf(seen.getFileName()));
            }
            expire(volumes, oldestState);
            volumes.requireWritable();
        }
    }

    @Override
    public void store(VolumeCopy copy, VolumeBlocks content, Instant time) throws IOException {
        BackupKey key = key();
        try (Archive archive = new Archive(place, key)) {
            volumes(archive).add(copy, content, time, seen(key));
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

    /** An empty file, which records that this node has seen a repository in this place. */
    private Path seen(BackupKey key) {
        byte[] location = (place.text() + key.cluster()).getBytes(StandardCharsets.UTF_8);
        return own.resolve("seen-" + UUID.nameUUIDFromBytes(location));
    }

    /** Creates the repository, unless this node has seen one in this place: the mount point of a share is a directory too. */
    private void create(VolumeRepository volumes, Path seen) throws IOException {
        boolean exists = volumes.exists();
        if (Files.exists(seen)) {
            if (!exists) {
                throw new IOException("the backups of volumes have vanished from " + place + ". If it is a share, mount"
                        + " it. To begin again without them, delete " + seen + " on "
                        + settings.node().name());
            }
            return;
        }
        if (!exists) {
            volumes.create();
        }
        DurableFiles.createDirectories(own);
        DurableFiles.write(seen, DurableFiles.Access.PRIVATE, "");
    }

    /** Volumes reach as far back as the objects, whose expiry allows for a clock that has jumped. */
    private void expire(VolumeRepository volumes, Instant oldestState) {
        Instant now = clock.instant();
        if (Duration.between(expired, now).abs().compareTo(settings.expireEvery()) < 0) {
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
    public List<Instant> find(List<VolumeCopy> group) throws IOException {
        try (Archive archive = new Archive(place, key())) {
            List<VolumeBackup> all = volumes(archive).list();
            List<Instant> times = new ArrayList<>();
            for (VolumeCopy copy : group) {
                times.add(require(VolumeBackup.choose(all, group, copy), copy).time());
            }
            return times;
        }
    }

    @Override
    public VolumeBlocks open(VolumeCopy copy, Instant time) throws IOException {
        try (Archive archive = new Archive(place, key())) {
            VolumeRepository volumes = volumes(archive);
            return volumes.open(require(VolumeBackup.at(volumes.list(), copy.volume(), time), copy));
        }
    }

    /** Only the complete files go, which have a digest as their name. restic fetches those that it misses. */
    @Override
    public void dropCache() throws IOException {
        if (!Files.isDirectory(own.resolve("cache"))) {
            return;
        }
        try (Stream<Path> files = Files.walk(own.resolve("cache"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (String.valueOf(file.getFileName()).matches("[0-9a-f]{64}")) {
                    Files.deleteIfExists(file);
                }
            }
        }
    }

    private VolumeBackup require(Optional<VolumeBackup> found, VolumeCopy copy) throws IOException {
        String wanted = copy.sourceBackup();
        VolumeBackup backup = found.orElseThrow(() -> new IOException(place + " has no backup "
                + (wanted.equals(VolumeBackup.LATEST) ? "" : wanted + ' ') + "of the volume " + copy.volume()
                + ", or none of the same instant as its pod's other volumes; see troupe backup volumes"));
        if (backup.form() != copy.form()) {
            throw new IOException("the backup " + backup.id() + " has the form " + ApiEnumNames.of(backup.form())
                    + ", not " + ApiEnumNames.of(copy.form()));
        }
        return backup;
    }

    private BackupKey key() throws IOException {
        return BackupKey.ofCluster(settings.node().pki());
    }

    private VolumeRepository volumes(Archive archive) {
        return archive.volumes(Optional.of(own.resolve("cache")));
    }
}
