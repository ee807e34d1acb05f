package dev.troupe.backup;

import dev.troupe.api.Failures;
import dev.troupe.backup.store.BackupTarget;
import dev.troupe.backup.store.Store;
import dev.troupe.persistence.history.BackupSource;
import dev.troupe.protocol.history.PointInTime;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The encrypted backups of one cluster in a backup target. Other clusters have other directories there. */
public final class Archive implements AutoCloseable {
    private static final String AUTHORITIES = "ca";
    private static final String AHEAD = "ahead/";
    private static final List<String> KINDS = List.of(BackupFile.FULL, BackupFile.CHANGES, BackupFile.CLUSTER);

    private final BackupTarget place;
    private final Store store;
    private final BackupKey key;
    private final String directory;

    /** Writes the content of a file, and returns the file's name below the cluster's directory; empty to discard it. */
    @FunctionalInterface
    private interface Content {
        Optional<String> writeTo(OutputStream out) throws IOException;
    }

    /** Writes rows, and returns what they are; empty if there are none. */
    @FunctionalInterface
    interface Rows {
        Optional<BackupFile> writeTo(OutputStream out) throws IOException;
    }

    @FunctionalInterface
    interface Reading<T> {
        T from(InputStream plain) throws IOException;
    }

    /** A file exists, but cannot be read. */
    static final class Damaged extends IOException {
        private static final long serialVersionUID = 1L;

        private Damaged(String message, Exception cause) {
            super(message, cause);
        }
    }

    public Archive(BackupTarget place, BackupKey key) {
        this.place = place;
        this.store = place.open();
        this.key = key;
        this.directory = key.cluster() + '/';
    }

    /** The backups of the cluster's volumes, which can be used until this is closed. */
    public VolumeRepository volumes() {
        return volumes(Optional.empty());
    }

    VolumeRepository volumes(Optional<Path> cache) {
        return new VolumeRepository(store, new Restic(place, directory + VolumeRepository.DIRECTORY, key, cache));
    }

    /** The full backups, sorted by time. */
    List<BackupFile> fulls() throws IOException {
        return list(BackupFile.FULL, "");
    }

    /**
     * As {@link #fulls}, but not empty.
     *
     * @throws IOException if there is none, with the likely reason
     */
    public List<BackupFile> existingFulls() throws IOException {
        List<BackupFile> fulls = fulls();
        if (fulls.isEmpty()) {
            List<String> others = store.list("", "").stream()
                    .filter(name -> name.matches("[0-9a-f]{16}") && !name.equals(key.cluster()))
                    .toList();
            throw new IOException(place + " has no backup of the cluster " + key.cluster()
                    + (others.isEmpty()
                            ? ""
                            : ", to which this key belongs. The backups there need the key of "
                                    + String.join(" or ", others)));
        }
        return fulls;
    }

    /** The changes from a time on, sorted by time. */
    List<BackupFile> changes(Instant from) throws IOException {
        return list(BackupFile.CHANGES, BackupFile.before(from));
    }

    /** @param moment null for the newest state */
    public Chain chain(@Nullable PointInTime moment) throws IOException {
        List<BackupFile> fulls = existingFulls();
        return Chain.to(moment, fulls, changes((moment == null ? fulls.getLast() : fulls.getFirst()).time()));
    }

    private List<BackupFile> list(String kind, String after) throws IOException {
        return store.list(directory + kind, after).stream()
                .flatMap(name -> BackupFile.parse(name).stream())
                .filter(file -> file.path().startsWith(kind))
                .toList();
    }

    /** @param spool a directory on this machine for the file while it is written */
    Optional<BackupFile> add(Spool spool, Rows rows) throws IOException {
        List<BackupFile> added = new ArrayList<>();
        put(spool, out -> {
            Optional<BackupFile> file = rows.writeTo(out);
            file.ifPresent(added::add);
            return file.map(BackupFile::path);
        });
        return added.stream().findFirst();
    }

    /** The small file comes first, so a place that takes no writes costs no reading of the journal. */
    BackupFile addFull(Spool spool, Instant time, ClusterFiles files, Rows rows) throws IOException {
        addClusterFiles(spool, time, files);
        try {
            return add(spool, rows).orElseThrow();
        } catch (IOException | RuntimeException e) {
            // An upload may succeed although its answer is lost.
            try (Closeable cleanUp = () -> deleteIfUnused(time)) {
                assert cleanUp != null;
                throw e;
            }
        }
    }

    void addClusterFiles(Spool spool, Instant time, ClusterFiles files) throws IOException {
        put(spool, out -> {
            files.encode(out);
            return Optional.of(BackupFile.clusterPath(time));
        });
    }

    private void deleteIfUnused(Instant time) throws IOException {
        if (fulls().stream().noneMatch(full -> full.time().equals(time))) {
            store.delete(directory + BackupFile.clusterPath(time));
        }
    }

    /** @param path below the cluster's directory */
    void add(Spool spool, String path, InputStream content) throws IOException {
        put(spool, out -> {
            copy(content, out);
            return Optional.of(path);
        });
    }

    /** Adds a file of another archive, encrypted with this one's key. */
    void copy(Spool spool, String path, Archive source) throws IOException {
        put(spool, out -> {
            source.read(path, out);
            return Optional.of(path);
        });
    }

    List<String> names(String subdirectory) throws IOException {
        return store.list(directory + subdirectory, "");
    }

    /** As {@link #names}, without the files that are being written. */
    List<String> finishedNames(String subdirectory) throws IOException {
        return names(subdirectory).stream()
                .filter(name -> !name.endsWith(".partial"))
                .toList();
    }

    /** Deletes all files of this key. */
    void deleteAll() throws IOException {
        volumes().deleteSnapshots();
        store.deleteTree(AHEAD + key.cluster());
        store.deleteTree(key.cluster());
    }

    void delete(String path) throws IOException {
        store.delete(directory + path);
    }

    private void put(Spool spool, Content content) throws IOException {
        Path draft = spool.newFile();
        try {
            Optional<String> name;
            try (OutputStream file = spool.write(draft);
                    OutputStream encrypted = key.encrypt(file)) {
                name = content.writeTo(encrypted);
            }
            if (name.isPresent()) {
                store.put(directory + name.get(), draft);
            }
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    /**
     * The configuration at a time, with the newest CA: nodes accept no other, and an earlier one may have leaked.
     *
     * @param full its configuration is the oldest that counts
     * @param time null for the newest
     */
    ClusterFiles clusterFiles(BackupFile full, @Nullable Instant time) throws IOException {
        String path = clusterPaths(BackupFile.before(full.time())).stream()
                .filter(each -> time == null || each.compareTo(BackupFile.clusterPath(time)) <= 0)
                .reduce(BackupFile.clusterPath(full.time()), (_, later) -> later);
        ClusterFiles files = clusterFiles(path);
        int newest = newestAuthority();
        if (newest > 0) {
            files.replaceWith(clusterFiles(authorityPath(newest)));
        }
        files.keep(key);
        return files;
    }

    private List<String> clusterPaths(String after) throws IOException {
        return store.list(directory + BackupFile.CLUSTER, after).stream()
                .filter(name -> name.matches("\\d{8}T[\\d.]{10}Z\\.json\\.age"))
                .map(name -> BackupFile.CLUSTER + '/' + name)
                .toList();
    }

    /** Adds the files of a CA that has replaced the first one, unless they are the newest here. */
    void addAuthority(Spool spool, byte[] encoded) throws IOException {
        int newest = newestAuthority();
        if (newest == 0
                || !Arrays.equals(encoded, clusterFiles(authorityPath(newest)).encode())) {
            put(spool, out -> {
                out.write(encoded);
                return Optional.of(authorityPath(newest + 1));
            });
        }
    }

    /** 0 if there is none. */
    private int newestAuthority() throws IOException {
        return store.list(directory + AUTHORITIES, "").stream()
                .filter(name -> name.matches("\\d{1,9}\\.json\\.age"))
                .mapToInt(name -> Integer.parseInt(name.substring(0, name.indexOf('.'))))
                .max()
                .orElse(0);
    }

    private static String authorityPath(int number) {
        return AUTHORITIES + '/' + number + ".json.age";
    }

    private ClusterFiles clusterFiles(String path) throws IOException {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        read(path, content);
        return ClusterFiles.decode(content.toByteArray());
    }

    /** Decrypts a file. */
    public void read(String path, OutputStream target) throws IOException {
        read(path, plain -> copy(plain, target));
    }

    /** Reads only the file's beginning. */
    BackupSource.Origin origin(BackupFile file, BackupSource journal) throws IOException {
        return read(file.path(), plain -> journal.origin(plain, file.after() == 0));
    }

    <T> T read(String path, Reading<T> reading) throws IOException {
        try (InputStream source = store.open(directory + path)) {
            try (InputStream plain = key.decrypt(new BufferedInputStream(source))) {
                return reading.from(plain);
            } catch (IOException | RuntimeException e) {
                throw new Damaged(
                        "cannot decrypt " + directory + path + " in " + place + ", which is cut off or damaged: "
                                + Failures.text(e),
                        e);
            }
        }
    }

    /** Not {@code transferTo}: between channels it swallows an error of the source, and reads on. */
    private static OutputStream copy(InputStream source, OutputStream target) throws IOException {
        byte[] buffer = new byte[1 << 16];
        for (int length = source.read(buffer); length >= 0; length = source.read(buffer)) {
            target.write(buffer, 0, length);
        }
        return target;
    }

    /** A warning if expired backups stay in the place. */
    Optional<String> keptDeletions() throws IOException {
        return store.keptDeletions(key.cluster());
    }

    /** Deletes what killed nodes began to write before a time. */
    void deleteDrafts(Instant before) throws IOException {
        for (String kind : KINDS) {
            for (String name : store.list(directory + kind, "")) {
                if (name.endsWith(".age.partial") && name.compareTo(BackupFile.before(before)) < 0) {
                    store.delete(directory + kind + '/' + name);
                }
            }
        }
    }

    /** Moves the files from a time on to the place's directory {@code ahead}. They stay, because this clock may be the wrong one. */
    void setAside(Instant from) throws IOException {
        for (String kind : KINDS) {
            for (String name : store.list(directory + kind, BackupFile.before(from))) {
                if (name.endsWith(".age")) {
                    store.move(directory + kind + '/' + name, AHEAD + directory + kind + '/' + name);
                }
            }
        }
    }

    /** Deletes what the states from a time on do not need. An interrupted run leaves complete chains. */
    void expire(Instant from) throws IOException {
        List<BackupFile> old =
                fulls().stream().filter(full -> !full.time().isAfter(from)).toList();
        if (old.isEmpty()) {
            return;
        }
        for (BackupFile full : old.subList(0, old.size() - 1)) {
            store.delete(directory + full.path());
        }
        for (String path : clusterPaths("")) {
            if (path.compareTo(BackupFile.clusterPath(old.getLast().time())) < 0) {
                store.delete(directory + path);
            }
        }
        for (BackupFile changes : list(BackupFile.CHANGES, "")) {
            if (changes.time().isBefore(old.getLast().time())) {
                store.delete(directory + changes.path());
            }
        }
    }

    @Override
    public String toString() {
        return place.toString();
    }

    @Override
    public void close() {
        store.close();
    }
}
