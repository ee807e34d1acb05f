package dev.troupe.addons;

import dev.troupe.api.codec.ManifestDocument;
import dev.troupe.api.codec.TextFile;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** The manifest files in a folder and below it. Names that begin with a dot are ignored, as those of editors' drafts. */
record ManifestFolder(Path root) {
    static final int MAX_FILE_BYTES = 16 << 20;

    private static final int MAX_DEPTH = 8;
    private static final Pattern MANIFEST = Pattern.compile("(?i)([^./][^/]*/)*[^./][^/]*\\.(ya?ml|json)");

    /**
     * A file as it was at one look.
     *
     * @param name its path below the folder
     */
    record ManifestFile(String name, long bytes, Instant modified) {}

    /** The files by name; empty if there is no folder. A link to nothing is a file that cannot be read. */
    Optional<List<ManifestFile>> look() throws IOException {
        if (!Files.isDirectory(root)) {
            return Optional.empty();
        }
        List<ManifestFile> files = new ArrayList<>();
        Files.walkFileTree(root, Set.of(FileVisitOption.FOLLOW_LINKS), MAX_DEPTH, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                String name = root.relativize(file).toString();
                if (MANIFEST.matcher(name).matches() && (attributes.isRegularFile() || attributes.isSymbolicLink())) {
                    files.add(new ManifestFile(
                            name,
                            attributes.size(),
                            attributes.lastModifiedTime().toInstant()));
                }
                return FileVisitResult.CONTINUE;
            }
        });
        files.sort(Comparator.comparing(ManifestFile::name));
        return Optional.of(files);
    }

    /** @throws IllegalArgumentException with file, document and cause, if the content is not valid */
    List<ManifestDocument> read(ManifestFile file) throws IOException {
        if (file.bytes() > MAX_FILE_BYTES) {
            throw new IOException(file.name() + " is larger than 16 MiB");
        }
        byte[] content = TextFile.bytes(root.resolve(file.name()));
        if (content.length != file.bytes()) {
            throw new IOException(file.name() + " has changed while it was read");
        }
        List<ManifestDocument> documents = ManifestDocument.parse(file.name(), content);
        if (documents.isEmpty()) { // as after a download that has failed
            throw new IllegalArgumentException(
                    file.name() + " contains no objects; remove the file to delete those that it had");
        }
        return documents;
    }
}
