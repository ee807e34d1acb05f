package dev.troupe.multijvm.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.troupe.host.process.Programs;
import dev.troupe.host.process.Subprocess;
import dev.troupe.multijvm.OwnCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The library with the program of its artifact, which lacks some of the checkout's jars. */
@OwnCluster
@Tag("artifacts")
@Execution(ExecutionMode.SAME_THREAD)
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class ITArtifactsOnLinux {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    @TempDir
    private Path directory;

    @BeforeEach
    void letTheDatabaseIn() throws IOException {
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    @Test
    void testsPassWhateverOptionsTheBuildGivesItsJvms() throws IOException {
        UserProject project = new UserProject(directory, BuiltArtifacts.jars("junit", "program"));
        project.compileLaptopTests();
        List<String> options = List.of("-Dtroupe.test.program=", "-Dtroupe.test.home=" + directory.resolve("home"));
        ProcessBuilder jvm = project.jvm(options, "WebTest", "WebhookTest", "ForwardTest");
        jvm.command().remove("-XX:+UseSerialGC");
        jvm.environment().putAll(Map.of("JAVA_TOOL_OPTIONS", "-XX:+UseG1GC", "_JAVA_OPTIONS", "-Xms512m"));

        Subprocess.Result run = Subprocess.run(jvm, "", TIMEOUT);

        assertThat(run.output()).as(run.toString()).contains(" 3 tests successful", "troupe: unpacking to ");
        await().atMost(TIMEOUT).until(project::remains, List::isEmpty);
    }

    @Test
    void thePagesBuildForGradleRunsTestsAndKeepsTheRecordingOfAFailure() throws IOException {
        String build = UserProject.page().replaceFirst("(?s).*```kotlin\n(.*?)```.*", "$1");
        Files.writeString(directory.resolve("build.gradle.kts"), build);
        Path sources = Files.createDirectories(directory.resolve("src/test/java"));
        for (String name : List.of("WebTest", "BackupTest")) {
            Files.writeString(
                    sources.resolve(name + ".java"), UserProject.examples().get(name));
        }
        ProcessBuilder gradle = Programs.local(
                        BuiltArtifacts.GRADLE.toString(),
                        "--offline",
                        "--no-daemon",
                        "--gradle-user-home=" + directory.resolve("gradle-home"),
                        "-Dmaven.repo.local=" + BuiltArtifacts.REPOSITORY,
                        "-Dtroupe.test.home=" + directory.resolve("home"),
                        "test")
                .directory(directory.toFile());
        gradle.environment().put("JAVA_HOME", System.getProperty("java.home"));

        Subprocess.Result run = Subprocess.run(gradle, "", TIMEOUT);

        assertThat(run.toString()).contains("2 tests completed, 1 failed", "| cannot reach the database");
        assertThat(directory.resolve("home")).isNotEmptyDirectory();
        try (Stream<Path> recordings = Files.list(directory.resolve("build/troupe"))) {
            assertThat(recordings).singleElement().asString().matches(".*/completes-\\w+\\.recording");
        }
    }
}
