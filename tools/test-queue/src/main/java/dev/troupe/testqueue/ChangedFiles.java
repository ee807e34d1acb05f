package dev.troupe.testqueue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Asks git what has changed. */
final class ChangedFiles {
    private ChangedFiles() {}

    /** The files that differ from where the checkout has branched off this commit, also those that are not committed. */
    static List<String> since(Path checkout, String base) throws IOException, InterruptedException {
        String files = git(checkout, "diff", "-z", "--name-only", "--no-renames", "--merge-base", base, "--")
                + git(checkout, "ls-files", "-z", "--others", "--exclude-standard");
        return Stream.of(files.split("\0")).filter(file -> !file.isEmpty()).toList();
    }

    private static String git(Path checkout, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("git", "-c", "safe.directory=" + checkout));
        command.addAll(List.of(arguments));
        Process git = new ProcessBuilder(command)
                .directory(checkout.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String output = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (git.waitFor() != 0) {
            throw new IOException(String.join(" ", command) + " has ended with exit code " + git.exitValue());
        }
        return output;
    }
}
