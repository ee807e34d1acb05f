package dev.troupe.multijvm;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * {@code ./troupe COMMAND --dir DIR}, as a separate process.
 *
 * @param home the directory of the launcher
 */
public record CommandLineOfTroupe(Path home, Path directory) {
    private static final long TIMEOUT_SECONDS = 120;

    /** The launcher of the build under test. */
    public CommandLineOfTroupe(Path directory) {
        this(Path.of(System.getProperty("troupe.home")), directory);
    }

    /** The output of a command. */
    public record Said(int exitCode, String out, String err) {}

    /** Runs a command that must succeed; returns its output. */
    public String run(String... arguments) {
        return outputOf(attempt(arguments), arguments);
    }

    /** As {@link #run}, for a command that takes no directory. */
    public String runWithoutCluster(String... arguments) {
        return outputOf(launch(List.of(arguments)), arguments);
    }

    private static String outputOf(Said said, String... arguments) {
        if (said.exitCode() != 0) {
            throw new AssertionError("troupe %s failed with %d: %s%s"
                    .formatted(String.join(" ", arguments), said.exitCode(), said.err(), said.out()));
        }
        return said.out();
    }

    /** Runs a command that may fail. */
    public Said attempt(String... arguments) {
        List<String> withDirectory = new ArrayList<>(List.of(arguments));
        withDirectory.addAll(List.of("--dir", directory.toString()));
        return launch(withDirectory);
    }

    private Said launch(List<String> arguments) {
        List<String> command = new ArrayList<>();
        command.add(home.resolve("troupe").toString());
        command.addAll(arguments);
        try {
            Path err = Files.createTempFile("troupe-command", ".err");
            ProcessBuilder builder = new ProcessBuilder(command).redirectError(err.toFile());
            builder.environment().put("TROUPE_BUILD", "no");
            Process process = builder.start();
            process.getOutputStream().close();
            String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new AssertionError(command + " did not end");
            }
            Said said = new Said(process.exitValue(), out, Files.readString(err));
            Files.delete(err);
            return said;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
