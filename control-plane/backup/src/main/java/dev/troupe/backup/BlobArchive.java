package dev.troupe.backup;

import dev.troupe.backup.store.BackupTarget;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The layers and manifests of the cluster's registry in the backup target, as one encrypted file each. Every method blocks. */
public final class BlobArchive {
    private static final String BLOBS = "images";

    /** Has an empty file {@code NAME@SECONDS} for each time that the registry has deleted a blob. */
    private static final String DELETED = "images-deleted";

    private static final String SUFFIX = ".age";
    private static final Pattern DELETION = Pattern.compile("(.+)@(\\d{1,12})");

    private final BackupSettings settings;
    private final BackupTarget place;
    private final Spool spool;

    /** Takes the content of a blob. */
    @FunctionalInterface
    public interface Reader {
        void read(InputStream content) throws IOException;
    }

    /** Does not touch the target. */
    public BlobArchive(BackupSettings settings, BackupTarget place) throws IOException {
        this.settings = settings;
        this.place = place;
        this.spool = new Spool(settings.node().data().resolve("image-spool"));
    }

    private Archive open() throws IOException {
        return new Archive(place, BackupKey.ofCluster(settings.node().pki()));
    }

    /** Adds the files that the target lacks, under these names. */
    public void add(Map<String, Path> files) throws IOException {
        if (files.isEmpty()) {
            return;
        }
        try (Archive archive = open()) {
            archive.existingFulls(); // the mount point of a share is a directory too
            Set<String> present = Set.copyOf(archive.names(BLOBS));
            for (Map.Entry<String, Path> file : files.entrySet()) {
                if (!present.contains(file.getKey() + SUFFIX)) {
                    try (InputStream content = Files.newInputStream(file.getValue())) {
                        archive.add(spool, path(file.getKey()), content);
                    }
                }
            }
        }
    }

    /** Returns false if the target has no such blob. */
    public boolean read(String name, Reader reader) throws IOException {
        try (Archive archive = open()) {
            try {
                return archive.read(path(name), plain -> {
                    reader.read(plain);
                    return true;
                });
            } catch (IOException e) {
                if (archive.names(BLOBS).contains(name + SUFFIX)) {
                    throw e;
                }
                return false;
            }
        }
    }

    /**
     * Deletes the blobs that the registry had deleted before the oldest state that can be restored.
     *
     * @param deleted what the registry has deleted just now
     * @param stillDeleted false for a blob that has been pushed again
     */
    public void expire(List<String> deleted, Instant now, Predicate<String> stillDeleted) throws IOException {
        try (Archive archive = open()) {
            long oldest = archive.existingFulls().getFirst().time().getEpochSecond();
            for (String name : deleted) {
                archive.add(spool, DELETED + '/' + name + '@' + now.getEpochSecond(), InputStream.nullInputStream());
            }
            Map<String, List<Long>> times = new HashMap<>();
            archive.names(DELETED).stream()
                    .map(DELETION::matcher)
                    .filter(Matcher::matches)
                    .forEach(note -> times.computeIfAbsent(note.group(1), _ -> new ArrayList<>())
                            .add(Long.parseLong(note.group(2))));
            for (Map.Entry<String, List<Long>> blob : times.entrySet()) {
                if (Collections.max(blob.getValue()) < oldest) {
                    if (stillDeleted.test(blob.getKey())) {
                        archive.delete(path(blob.getKey()));
                    }
                    for (long time : blob.getValue()) {
                        archive.delete(DELETED + '/' + blob.getKey() + '@' + time);
                    }
                }
            }
        }
    }

    /** Copies the blobs that only the archive of a former key has, with the notes of their deletion. */
    static void takeOver(Archive present, Archive former, Spool spool) throws IOException {
        for (String kind : List.of(DELETED, BLOBS)) {
            Set<String> known = Set.copyOf(present.names(kind));
            for (String name : former.finishedNames(kind)) {
                if (!known.contains(name)) {
                    present.copy(spool, kind + '/' + name, former);
                }
            }
        }
    }

    private static String path(String name) {
        return BLOBS + '/' + name + SUFFIX;
    }
}
