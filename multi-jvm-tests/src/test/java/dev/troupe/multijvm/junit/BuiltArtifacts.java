package dev.troupe.multijvm.junit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** What {@code ./troupe test} prepares for a class with the tag {@code artifacts}. */
final class BuiltArtifacts {
    private static final Path WORK = UserProject.CHECKOUT.resolve("multi-jvm-tests/target/artifacts");

    /** A local Maven repository with this build's artifacts and JUnit. */
    static final Path REPOSITORY = WORK.resolve("repository");

    static final Path GRADLE = WORK.resolve("gradle/bin/gradle");

    private BuiltArtifacts() {}

    /** @param names as {@code junit} for {@code troupe-junit} */
    static List<Path> jars(String... names) throws IOException {
        String pattern = "troupe-(" + String.join("|", names) + ")-[\\d.]+(-linux-\\w+)?\\.jar";
        try (Stream<Path> files = Files.walk(REPOSITORY.resolve("dev/troupe"))) {
            return files.filter(file -> file.getFileName().toString().matches(pattern))
                    .toList();
        }
    }
}
