package dev.troupe.backup;

import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.backup.store.Store;
import dev.troupe.protocol.volume.copy.VolumeBlocks;
import dev.troupe.protocol.volume.copy.VolumeCopy;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The repository of restic with a cluster's volumes. Reading also works in a read-only target.
 *
 * <p>restic takes the end of its input for success, also if the producer was killed. A snapshot therefore counts only if a file
 * beside the repository confirms it. A tag cannot do that: adding one needs a lock that any running backup prevents.
 */
public final class VolumeRepository {
    static final String DIRECTORY = "volumes";

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSS", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final Pattern NO_ROOM = Pattern.compile("(?i)no space left|quota|free drive|storage ?full");

    /** Their ids must fit into a command line. */
    private static final int MAX_FORGOTTEN = 2000;

    private final Store store;
    private final Restic restic;
    private final VolumeReads reads;
    private final String directory;
    private final String confirmations;

    VolumeRepository(Store store, Restic restic) {
        this.store = store;
        this.restic = restic;
        this.reads = new VolumeReads(store, restic);
        this.directory = restic.directory();
        this.confirmations = directory + "-complete";
    }

    /** @throws IOException if the target is away, or has only the remains of a repository */
    boolean exists() throws IOException {
        boolean wasUsed = !store.list(confirmations, "").isEmpty()
                || !store.list(directory + "/snapshots", "").isEmpty();
        boolean exists = store.list(directory, "").contains("config");
        if (wasUsed && !exists) {
            throw new IOException(directory + "/config is missing in " + restic.place() + ", so the backups of volumes"
                    + " cannot be read. Bring it back, or move " + directory + " and " + confirmations + " away");
        }
        return exists;
    }

    /** Does no harm if another node creates it at the same time, or has died while it did. */
    void create() throws IOException {
        new RepositoryCreation(store, directory).run(RepositoryDraft.generate(restic.key()));
    }

    /** Fails unless restic can open the repository and write a lock into it. */
    void requireWritable() throws IOException {
        restic.run(List.of("cat", "config"));
    }

    /** @param empty a file without content */
    void add(VolumeCopy copy, VolumeBlocks content, Instant time, Path empty) throws IOException {
        long sizeBytes = content.length();
        add(copy.node(), run -> VolumeBackup.tags(copy, sizeBytes, run), content, time, empty);
    }

    /** @param tags gives the snapshot's tags for the name of its run */
    private void add(String host, UnaryOperator<String> tags, VolumeBlocks content, Instant time, Path empty)
            throws IOException {
        String run = UUID.randomUUID().toString();
        List<String> arguments = List.of(
                "backup",
                "--quiet",
                "--force",
                "--stdin",
                "--stdin-filename=" + Restic.ARCHIVE,
                "--host=" + host,
                "--time=" + TIME.format(time),
                "--tag=" + tags.apply(run));
        try (ResticPipe pipe = restic.start(arguments)) {
            SparseTar.write(content, pipe);
            pipe.finish();
        } catch (IOException e) {
            if (NO_ROOM.matcher(Failures.text(e)).find()) {
                giveRoomBack(e);
            }
            throw e;
        }
        store.put(confirmations + '/' + run, empty);
    }

    /** The parts of a backup that did not fit must not stop the backups of objects. */
    private void giveRoomBack(IOException failure) {
        try {
            restic.run(List.of("prune", "--quiet", "--max-repack-size=0"));
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
    }

    /** The complete backups, sorted by time. Without a repository it does not need restic. */
    public List<VolumeBackup> list() throws IOException {
        return all().stream().filter(VolumeBackup::isComplete).toList();
    }

    private List<VolumeBackup> all() throws IOException {
        if (!exists()) {
            return List.of();
        }
        Set<String> complete = Set.copyOf(store.list(confirmations, ""));
        return Json.read(restic.run(List.of("snapshots", "--no-lock", "--json")))
                .valueStream()
                .flatMap(snapshot -> VolumeBackup.of(snapshot, complete).stream())
                .sorted(Comparator.comparing(VolumeBackup::time))
                .toList();
    }

    VolumeBlocks open(VolumeBackup backup) throws IOException {
        return reads.lockedIfPossible(lockOption -> open(backup, lockOption));
    }

    private VolumeBlocks open(VolumeBackup backup, String lockOption) throws IOException {
        ResticPipe pipe = restic.start(dump(backup, lockOption));
        try {
            return new SparseTar(pipe, backup.sizeBytes());
        } catch (IOException | RuntimeException e) {
            pipe.close();
            throw e;
        }
    }

    private static List<String> dump(VolumeBackup backup, String lockOption) {
        return List.of("dump", lockOption, backup.snapshot(), '/' + Restic.ARCHIVE);
    }

    /** Writes a backup into a new sparse file, and onto the disk. A failure leaves no file. */
    public void read(VolumeBackup backup, Path file) throws IOException {
        try {
            reads.repeatedAfterPrune(
                    () -> reads.lockedIfPossible(lockOption -> restic.unpack(file, dump(backup, lockOption))));
            try (FileChannel written = FileChannel.open(file, StandardOpenOption.WRITE)) {
                if (written.size() != backup.sizeBytes()) {
                    throw new IOException("the backup " + backup.id() + " has " + written.size() + " bytes instead of "
                            + backup.sizeBytes());
                }
                written.force(true);
            }
        } catch (IOException e) {
            Files.deleteIfExists(file);
            throw e;
        }
    }

    /** Reads all data, and compares it with its checksums. */
    public void check() throws IOException {
        reads.repeatedAfterPrune(this::checkOnce);
    }

    /**
     * The lock of {@code restic check} would stop all backups and restores. So a dump that nobody reads holds a shared one
     * instead. That of a tiny volume ends too early, which leaves the check to be repeated.
     */
    private String checkOnce() throws IOException {
        List<String> check = List.of("check", "--no-lock", "--quiet", "--read-data");
        Optional<VolumeBackup> largest = list().stream().max(Comparator.comparingLong(VolumeBackup::sizeBytes));
        if (largest.isEmpty()) {
            return restic.run(check);
        }
        VolumeBlocks holder;
        try {
            holder = open(largest.get());
        } catch (IOException e) {
            restic.run(check); // It says more about a damage.
            throw e;
        }
        try (holder) {
            return restic.run(check);
        }
    }

    /** Copies the backups of a former key that the states from a time on still need, and then checks this repository. */
    void takeOver(VolumeRepository former, Instant from, Spool spool) throws IOException {
        if (!exists()) {
            create();
        }
        List<VolumeBackup> own = list();
        List<VolumeBackup> missing = former.list().stream()
                .filter(backup ->
                        VolumeBackup.at(own, backup.volume(), backup.time()).isEmpty())
                .toList();
        List<VolumeBackup> both = Stream.concat(own.stream(), missing.stream())
                .sorted(Comparator.comparing(VolumeBackup::time))
                .toList();
        List<VolumeBackup> needed = new ArrayList<>(missing);
        needed.removeAll(VolumeBackup.expired(both, from));
        for (VolumeBackup backup : needed) {
            Path empty = spool.newFile();
            try (VolumeBlocks content = former.open(backup)) {
                add("former-key", backup::tags, content, backup.time(), empty);
            } finally {
                Files.delete(empty);
            }
        }
        check();
    }

    /** Leaves only files that {@link #exists} does not take for a repository. It can be listed after each step. */
    void deleteSnapshots() throws IOException {
        store.deleteTree(confirmations);
        store.deleteTree(directory + "/snapshots");
        store.delete(directory + "/config");
    }

    /** Deletes what the states from a time on do not need. It fails during a backup, a restore or a check. */
    void expire(Instant from) throws IOException {
        List<VolumeBackup> expired =
                VolumeBackup.expired(all(), from).stream().limit(MAX_FORGOTTEN).toList();
        if (expired.isEmpty()) {
            return;
        }
        List<String> arguments = new ArrayList<>(List.of("forget", "--quiet", "--prune"));
        expired.forEach(backup -> arguments.add(backup.snapshot()));
        restic.run(arguments);
        for (VolumeBackup backup : expired) {
            store.delete(confirmations + '/' + backup.run());
        }
    }
}
