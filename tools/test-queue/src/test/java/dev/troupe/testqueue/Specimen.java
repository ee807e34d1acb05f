package dev.troupe.testqueue;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** The input of {@link TestRunTest}. It runs only if it is named. */
class Specimen {
    @Test
    void passes() {
        assertThat(Path.of("jvm.options")).as("it runs in its module").exists();
    }

    @Test
    void fails() throws IOException {
        Files.createFile(Path.of(System.getProperty("troupe.test.logs"), "node.log"));
        throw new AssertionError("the cause" + "<".repeat(200_000));
    }

    @AfterAll
    static void end() {
        switch (System.getProperty("end", "")) {
            case "exit" -> System.exit(0);
            case "throw" -> throw new IllegalStateException("cannot clean up");
            default -> {}
        }
    }
}
