package dev.troupe.consistencytests.fault;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Saves the logs of nodes before a test removes them. {@code ./troupe test} names the directory, and prints it after a failure. */
public final class TestLogs {
    private static final String DIRECTORY = "troupe.test.logs";

    private TestLogs() {}

    /** Copies the logs and journal files in the first three levels of a directory, if this JVM runs tests. */
    public static void keep(String name, Path from) {
        String directory = System.getProperty(DIRECTORY);
        if (directory != null && Files.isDirectory(from)) {
            try {
                copy(from, Files.createTempDirectory(Path.of(directory), name + '-'));
            } catch (IOException | UncheckedIOException e) { // the caller must still remove its nodes
                System.err.println("cannot keep the logs in " + from + ": " + e);
            }
        }
    }

    /** Copies the logs and journal files in the first three levels of a directory. */
    public static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from, 3)) {
            for (Path log : files.filter(file -> file.toString().matches(".*\\.(log|journal~?)"))
                    .toList()) {
                Files.copy(log, to.resolve(from.relativize(log).toString().replace('/', '-')));
            }
        }
    }
}
