package dev.troupe.lint;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JavaLintTest {
    @Test
    void failsWithTheFindingsOfSourcesAndTests(@TempDir Path module) throws Exception {
        String classPath = System.getProperty("java.class.path");
        write(module.resolve("target/test-class-path"), classPath);
        write(
                module.resolve("src/main/java/A.java"),
                "@org.jspecify.annotations.NullMarked class A { String a() { return null; } }");
        write(module.resolve("src/test/java/B.java"), "class B { byte[] b = \"b\".getBytes(); }");

        Process lint = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "@jvm.options",
                        "-cp",
                        classPath,
                        JavaLint.class.getName(),
                        module.toString())
                .redirectErrorStream(true)
                .start();

        assertThat(lint.inputReader().readAllAsString()).contains("[NullAway]", "[DefaultCharset]");
        assertThat(lint.waitFor()).isOne();
    }

    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
