package dev.troupe.multijvm.failure;

import dev.troupe.host.file.FileTrees;
import dev.troupe.host.process.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The build from which {@link ITUpgrade} upgrades: the folder in the property {@code troupe.before}, otherwise the build that
 * the last successful run on this machine has kept. On a new machine it is a copy of the build under test.
 */
final class BuildBefore {
    private static final Path KEPT = Path.of("/var/cache/troupe/build-before");

    private BuildBefore() {}

    /** The folder of its launcher. */
    static Path home() throws IOException {
        String given = System.getProperty("troupe.before", "");
        if (!given.isEmpty()) {
            return Path.of(given);
        }
        if (!Files.isDirectory(KEPT)) {
            keep();
        }
        return KEPT;
    }

    /** Keeps the build under test for the next run. */
    static void keep() throws IOException {
        Path next = KEPT.resolveSibling("build-next");
        FileTrees.delete(next);
        for (String part : List.of("troupe", "packaging/checkout.sh", "cli/target/program")) {
            Path copy = Files.createDirectories(next.resolve(part).getParent());
            // With the times of the files, for the JVM's cache; "program" is a link.
            Subprocess.output(List.of("cp", "-aL", current().resolve(part).toString(), copy.toString()), "");
        }
        FileTrees.delete(KEPT);
        Files.move(next, KEPT);
    }

    private static Path current() {
        return Path.of(System.getProperty("troupe.home"));
    }
}
