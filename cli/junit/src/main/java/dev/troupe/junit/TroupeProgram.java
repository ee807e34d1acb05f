package dev.troupe.junit;

import dev.troupe.junit.engine.Trees;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the launcher {@code troupe}: that of the settings, that of the artifact {@code troupe-program}, or that in the PATH. */
final class TroupeProgram {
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
        Optional<ProgramArtifact> artifact = ProgramArtifact.program(System.getProperty("os.arch"));
        if (artifact.isPresent()) {
            return unpacked(artifact.get(), settings.home()).resolve("troupe");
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

    private static Path unpacked(ProgramArtifact artifact, Path home) throws IOException {
        Path directory = home.resolve("troupe-" + artifact.id());
        if (!Files.isDirectory(directory)) {
            System.out.println("troupe: unpacking to " + directory + ", once for this version");
            Path draft = home.resolve("unpacking");
            Trees.delete(draft); // what a killed run has left
            try (InputStream archive = artifact.openArchive(artifact.jar("xz", home))) {
                unpack(archive, Files.createDirectory(draft));
                Files.move(draft, directory);
            } finally {
                Trees.delete(draft);
            }
        }
        return directory;
    }

    /** With tar, because the program has links and executable files, and the JVM's cache depends on the times of its jars. */
    private static void unpack(InputStream archive, Path directory) throws IOException {
        Path errors = Files.createTempFile("troupe-tar", ".log");
        try {
            // The rest of the archive is for containers. What follows its end is read too, so that the writer does not
            // fail.
            String script = "tar -xpof - --strip-components=2 opt/troupe && cat >/dev/null && sync -f .";
            Process tar = new ProcessBuilder("sh", "-c", script)
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(errors.toFile())
                    .start();
            String failure = feed(archive, tar);
            if (tar.onExit().join().exitValue() != 0 || !failure.isEmpty()) {
                String said = Files.readString(errors).lines().findFirst().orElse(failure);
                throw new ClusterException("cannot unpack Troupe to " + directory + ": " + said
                        + ". It needs 550 MB there; troupe.test.home names another directory.");
            }
        } finally {
            Files.delete(errors);
        }
    }

    /** Returns the failure, if any. What tar says about it is mostly clearer. */
    private static String feed(InputStream archive, Process tar) {
        try (OutputStream out = tar.getOutputStream()) {
            archive.transferTo(out);
            return "";
        } catch (IOException e) {
            return e.toString();
        }
    }
}
