package dev.troupe.junit;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the launcher {@code troupe}: that of the settings, that of the artifact {@code troupe-program}, or that in the PATH. */
final class TroupeProgram {
    /** The artifact has an archive with the suffix {@code .tar}, and its checksum in a file with the suffix {@code .id}. */
    private static final String RESOURCE = "dev/troupe/program/linux-" + System.getProperty("os.arch");

    private TroupeProgram() {}

    /** The caller must hold the lock of the home directory. */
    static Path find(TestSettings settings) throws IOException {
        if (settings.program().isPresent()) {
            Path named = settings.program().get();
            if (!isProgram(named)) {
                throw new ClusterException(
                        "troupe.test.program must name the program troupe, but " + named + " is no executable file");
            }
            return named;
        }
        URL id = TroupeProgram.class.getClassLoader().getResource(RESOURCE + ".id");
        if (id != null) {
            return unpacked(id, settings.home()).resolve("troupe");
        }
        return inPath().orElseThrow(() -> new ClusterException("the class path has no dev.troupe:troupe-program for "
                + System.getProperty("os.arch") + ", and the PATH has no troupe. Add that dependency, or name an"
                + " installed Troupe in troupe.test.program."));
    }

    private static boolean isProgram(Path file) {
        return Files.isRegularFile(file) && Files.isExecutable(file);
    }

    private static Optional<Path> inPath() {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .map(directory -> Path.of(directory, "troupe"))
                .filter(file -> file.isAbsolute() && isProgram(file))
                .findFirst();
    }

    /** Whether an entry of the class path is the artifact with the program. */
    static boolean isArtifact(Path entry) {
        return String.valueOf(entry.getFileName()).startsWith("troupe-program-");
    }

    private static Path unpacked(URL id, Path home) throws IOException {
        Path directory;
        try (InputStream in = id.openStream()) {
            directory = home.resolve("troupe-" + new String(in.readAllBytes(), StandardCharsets.UTF_8).strip());
        }
        if (!Files.isDirectory(directory)) {
            Path draft = home.resolve("unpacking");
            delete(draft); // what a killed run has left
            try {
                unpack(Files.createDirectory(draft));
                Files.move(draft, directory);
            } finally {
                delete(draft);
            }
        }
        return directory;
    }

    /** With tar, because the program has links and executable files, and the JVM's cache depends on the times of its jars. */
    private static void unpack(Path directory) throws IOException {
        Path errors = Files.createTempFile("troupe-tar", ".log");
        try {
            Process tar = new ProcessBuilder("sh", "-c", "tar -xpof - && sync -f .")
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(errors.toFile())
                    .start();
            String failure = feed(tar);
            if (tar.onExit().join().exitValue() != 0 || !failure.isEmpty()) {
                String said = Files.readString(errors).lines().findFirst().orElse(failure);
                throw new ClusterException("cannot unpack Troupe to " + directory + ": " + said
                        + ". It needs 900 MB there; troupe.test.home names another directory.");
            }
        } finally {
            Files.delete(errors);
        }
    }

    /** Returns the failure, if any. What tar says about it is mostly clearer. */
    private static String feed(Process tar) {
        try (OutputStream out = tar.getOutputStream();
                InputStream archive = TroupeProgram.class.getClassLoader().getResourceAsStream(RESOURCE + ".tar")) {
            archive.transferTo(out);
            return "";
        } catch (IOException e) {
            return e.toString();
        }
    }

    static void delete(Path tree) throws IOException {
        if (!Files.exists(tree)) {
            return;
        }
        List<Path> files;
        try (Stream<Path> walk = Files.walk(tree)) {
            files = walk.sorted(Comparator.reverseOrder()).toList();
        }
        for (Path file : files) {
            Files.deleteIfExists(file);
        }
    }
}
