package dev.troupe.backup.store;

import dev.troupe.api.Failures;
import dev.troupe.host.file.DurableFiles;
import dev.troupe.host.file.FileTrees;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** A directory. It must exist: if it is on a volume that is not mounted, the backups must not land on another disk. */
final class DirectoryStore implements Store {
    private final Path root;

    DirectoryStore(Path root) {
        this.root = root;
    }

    private Path resolve(String name) throws IOException {
        if (!Files.isDirectory(root)) {
            throw new IOException("the directory " + root + " does not exist");
        }
        return root.resolve(name);
    }

    @Override
    public List<String> list(String directory, String after) throws IOException {
        try (Stream<Path> files = Files.list(resolve(directory))) {
            return files.map(file -> String.valueOf(file.getFileName()))
                    .filter(name -> name.compareTo(after) > 0)
                    .sorted()
                    .toList();
        } catch (NoSuchFileException notYet) {
            return List.of();
        }
    }

    @Override
    public void put(String name, Path content) throws IOException {
        Path file = resolve(name);
        try (InputStream source = Files.newInputStream(content)) {
            DurableFiles.createDirectories(Objects.requireNonNull(file.getParent()));
            DurableFiles.write(file, DurableFiles.Access.PRIVATE, source::transferTo);
        } catch (IOException e) {
            throw new IOException("cannot write " + file + ": " + Failures.text(e), e);
        }
    }

    @Override
    public InputStream open(String name) throws IOException {
        return Files.newInputStream(resolve(name));
    }

    @Override
    public void move(String name, String target) throws IOException {
        DurableFiles.createDirectories(Objects.requireNonNull(resolve(target).getParent()));
        DurableFiles.rename(resolve(name), resolve(target));
    }

    @Override
    public void delete(String name) throws IOException {
        Files.deleteIfExists(resolve(name));
    }

    @Override
    public void deleteTree(String directory) throws IOException {
        FileTrees.delete(resolve(directory));
    }

    @Override
    public Optional<String> keptDeletions(String directory) {
        return Optional.empty();
    }

    @Override
    public void close() {}
}
