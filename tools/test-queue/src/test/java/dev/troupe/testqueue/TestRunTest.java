package dev.troupe.testqueue;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@link Specimen} in a checkout that has only this module. */
class TestRunTest {
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    @TempDir
    Path checkout;

    @BeforeEach
    void makeCheckout() throws Exception {
        Files.writeString(checkout.resolve("pom.xml"), "<module>tools/test-queue</module>");
        Path module = checkout.resolve("tools/test-queue");
        Files.writeString(
                Files.createDirectories(module.resolve("target")).resolve("test-class-path"),
                System.getProperty("java.class.path"));
        for (String name : List.of("src", "jvm.options", "groups.txt")) {
            Files.createSymbolicLink(module.resolve(name), Path.of(name).toAbsolutePath());
        }
    }

    private boolean run(String arguments) throws Exception {
        return new Main(checkout, new PrintStream(output, true, UTF_8))
                .run(new TestOptions(List.of(arguments.split(" "))));
    }

    @Test
    void endsWithOneCount() throws Exception {
        assertThat(run("Specimen#passes")).as(output.toString(UTF_8)).isTrue();
        assertThat(output.toString(UTF_8)).contains("[1/1]").endsWith("\n1 passed, 0 failed\n");
    }

    @Test
    void aFailureShowsItsCauseAndKeepsItsLogs() throws Exception {
        assertThat(run("Specimen")).isFalse();

        String said = output.toString(UTF_8);
        assertThat(said).contains("FAILED Specimen#fails()", "the cause").endsWith("\n1 passed, 1 failed\n");
        assertThat(Path.of(said.replaceFirst("(?s).*the logs are in (.*?)\n.*", "$1"), "node.log"))
                .exists();
    }

    @Test
    void aPreparationThatFailsFailsTheRun() throws Exception {
        Path module = checkout.resolve("tools/test-queue");
        Files.delete(module.resolve("src"));
        Path sources = Files.createDirectories(module.resolve("src/test/java/dev/troupe/testqueue"));
        Files.writeString(sources.resolve("Specimen.java"), "@Tag(\"last-release\")");
        Path launcher = Files.writeString(checkout.resolve("troupe"), "#!/bin/sh\necho \"an error of $1\"; exit 1\n");
        assertThat(launcher.toFile().setExecutable(true)).isTrue();

        assertThat(run("Specimen#passes")).isFalse();

        assertThat(output.toString(UTF_8))
                .contains("an error of build-last-release")
                .endsWith("\n1 passed, 1 failed\n");
    }

    @ParameterizedTest
    @CsvSource({
        "Specimen#passes -Dend=exit, exit code 0 and no result",
        "Specimen#passes -Dend=throw, cannot clean up",
        "Specimen#misspelt, 0 passed",
        "Specimen#passes Misspelt, no module has the test classes [Misspelt]"
    })
    void noOtherTroubleIsGreen(String arguments, String said) throws Exception {
        assertThat(run(arguments)).isFalse();
        assertThat(output.toString(UTF_8)).contains(said);
    }
}
