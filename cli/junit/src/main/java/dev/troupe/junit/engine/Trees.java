package dev.troupe.junit.engine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Deletes directories. */
public final class Trees {
    private Trees() {}

    /** Returns false if something is left. Windows keeps a file while a process has it open. */
    public static boolean deleteIfPossible(Path tree) {
        try {
            delete(tree);
            return true;
        } catch (IOException stillInUse) {
            return false;
        }
    }

    /** Another process may delete the same tree meanwhile. */
    public static void delete(Path tree) throws IOException {
        List<Path> files;
        try (Stream<Path> walk = Files.walk(tree)) {
            files = walk.sorted(Comparator.reverseOrder()).toList();
        } catch (NoSuchFileException gone) {
            return;
        } catch (UncheckedIOException e) {
            if (e.getCause() instanceof NoSuchFileException) {
                return;
            }
            throw e.getCause();
        }
        for (Path file : files) {
            Files.deleteIfExists(file);
        }
    }
}
