package dev.troupe.storage.copies;

import dev.troupe.host.file.DurableFiles;
import dev.troupe.host.file.FileTrees;
import dev.troupe.storage.LocalVolumeFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The files of one copy. A complete version never changes, and has the moment that it shows as its name, in milliseconds. Work goes
 * on in the draft.
 */
record CopyFolder(Path path) {
    /** The version of a file that pods were writing while it was read. */
    static final long INCONSISTENT = 0;

    Path file(long version) {
        return path.resolve(Long.toString(version));
    }

    /** It may exist already, with any content. */
    Path draft() throws IOException {
        DurableFiles.createDirectories(path);
        return path.resolve("draft");
    }

    private List<Long> versions() throws IOException {
        return LocalVolumeFiles.entries(path).stream()
                .map(file -> file.getFileName().toString())
                .filter(name -> name.matches("\\d{1,18}"))
                .map(Long::valueOf)
                .toList();
    }

    Optional<Long> newest() throws IOException {
        return versions().stream().max(Comparator.naturalOrder());
    }

    /** Makes the draft a version, and deletes all others but one. */
    void complete(long version, long keep) throws IOException {
        DurableFiles.rename(draft(), file(version));
        for (long other : versions()) {
            if (other != version && other != keep) {
                Files.delete(file(other));
            }
        }
    }

    void complete(long version) throws IOException {
        complete(version, version);
    }

    void delete() throws IOException {
        FileTrees.delete(path);
    }
}
