package dev.troupe.junit;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The version of this library, which its host must have too. */
final class LibraryVersion {
    /** The version in the POM, with which {@code LibraryVersionTest} compares it. */
    static final String TEXT = "0.6.0";

    /** After the plus, a program names the commit from which it was built. */
    private static final Pattern PRINTED = Pattern.compile("(?m)^troupe (\\d[^+\\s]*)");

    private static final long TIMEOUT_SECONDS = 30;

    private LibraryVersion() {}

    /** Returns the error message for a program of another version; empty if its version is the same or unknown. */
    static Optional<String> mismatch(Path launcher) throws IOException, InterruptedException {
        return ofProgram(launcher)
                .filter(version -> !version.equals(TEXT))
                .map(version -> "troupe-junit " + TEXT + " cannot use " + launcher + ", which is Troupe " + version
                        + "; use the same version of both");
    }

    private static Optional<String> ofProgram(Path launcher) throws IOException, InterruptedException {
        ProcessBuilder command = new ProcessBuilder(launcher.toString(), "--version")
                .redirectInput(new File("/dev/null"))
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        JvmVariables.clean(command.environment());
        Process program = command.start();
        try {
            if (!program.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                return Optional.empty();
            }
            Matcher printed =
                    PRINTED.matcher(new String(program.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
            return printed.find() ? Optional.of(printed.group(1)) : Optional.empty();
        } finally {
            program.destroy();
        }
    }
}
