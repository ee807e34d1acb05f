package dev.troupe.multijvm.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.troupe.host.process.Programs;
import dev.troupe.host.process.Subprocess;
import dev.troupe.multijvm.OwnCluster;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The library's artifacts with Troupe in a container, as on macOS and Windows. */
@OwnCluster
@Tag("artifacts")
@Execution(ExecutionMode.SAME_THREAD)
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class ITArtifactsInPodman {
    private static final Duration SOON = Duration.ofMinutes(4);
    private static final String AS_FORK = "-Dsurefire.real.class.path=";

    @TempDir
    private static Path store;

    private static Podman podman;

    @TempDir
    private Path directory;

    private UserProject project;
    private final List<Process> started = new ArrayList<>();

    @BeforeAll
    static void preparePodman() throws IOException {
        podman = new Podman(store);
    }

    @AfterAll
    static void removePodman() throws IOException {
        podman.removeAll();
    }

    @BeforeEach
    void compile() throws IOException {
        project = new UserProject(directory, BuiltArtifacts.jars("junit", "program", "containers"));
        project.compileLaptopTests();
    }

    @AfterEach
    void nothingIsLeft() {
        started.forEach(Process::destroyForcibly);
        await().atMost(SOON).until(podman::containers, List::isEmpty);
        await().atMost(SOON).until(project::remains, List::isEmpty);
    }

    private List<String> options(String... further) {
        Stream<String> own =
                Stream.of("-Dtroupe.test.engine=" + podman.program, "-Dtroupe.test.home=" + directory.resolve("home"));
        return Stream.concat(own, Stream.of(further)).toList();
    }

    private Process startWaiting(String note, String... further) throws IOException {
        List<String> options = new ArrayList<>(options(further));
        options.add("-Dnote=" + note);
        Process jvm = project.jvm(options, "WaitingTest")
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(note + ".log").toFile())
                .start();
        started.add(jvm);
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(directory.resolve(note))
                        .as(Files.readString(directory.resolve(note + ".log")))
                        .exists());
        return jvm;
    }

    private static void finish(Process jvm) throws IOException, InterruptedException {
        jvm.getOutputStream().close();
        assertThat(jvm.waitFor()).isZero();
    }

    @Test
    void aNodeIsKilledAWebhookIsCalledAndTheRecordingOfAFailureOpens() throws IOException {
        String output =
                project.run(options(), "WebTest", "WebhookTest", "BackupTest").output();
        assertThat(output).contains(" 2 tests successful", " 1 tests failed", "| cannot reach the database");

        String open = output.lines()
                .filter(line -> line.startsWith("  java -jar "))
                .findFirst()
                .orElseThrow()
                .replaceFirst("java", "exec " + System.getProperty("java.home") + "/bin/java");
        String why = open + " -- troupe why -n " + open.replaceAll(".*/|\\.recording", "");
        assertThat(Subprocess.output("sh", "-c", why + " job/backup")).contains("BackoffLimitExceeded");
        assertThat(Subprocess.run("sh", "-c", why + " job/other").exitCode()).isEqualTo(1);
        assertThat(pageOf(open)).contains("<html");
    }

    private String pageOf(String open) throws IOException {
        Process command = Programs.local("sh", "-c", open).start();
        started.add(command);
        BufferedReader lines = command.inputReader();
        String link = lines.lines()
                .filter(line -> line.contains("http://"))
                .findFirst()
                .orElseThrow();
        try (InputStream page = URI.create(link.strip()).toURL().openStream()) {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void forksShareOneContainerWithoutRightsOrNetwork() throws Exception {
        Process build = startWaiting("first", AS_FORK);
        finish(startWaiting("second", AS_FORK));

        assertThat(directory.resolve("second")).hasSameTextualContentAs(directory.resolve("first"));
        assertThat(podman.containers()).hasSize(1);
        String format =
                "{{.HostConfig.Privileged}} {{.HostConfig.NetworkMode}} {{.Config.User}} {{len .EffectiveCaps}}";
        assertThat(podman.run("inspect", "--format", format, podman.containers().getFirst()))
                .isEqualTo("false none 65534:65534 0");
        finish(build);
    }

    @Test
    void theContainerEndsWithItsKilledTests() throws IOException {
        startWaiting("first");
        assertThat(podman.containers()).hasSize(1);
    }

    @Test
    void theContainerEndsIfAllProcessesAreKilledAndTheNextRunRemovesTheirFiles() throws Exception {
        Process tests = startWaiting("first");
        // conmon stands for the engine's own side, which no kill of a build reaches.
        Stream.concat(tests.descendants(), Stream.of(tests.toHandle()))
                .toList()
                .forEach(ProcessHandle::destroyForcibly);
        await().atMost(SOON).until(podman::containers, List::isEmpty);
        assertThat(project.remains()).isNotEmpty();
        finish(startWaiting("second"));
    }

    @Test
    void aKeptClusterServesTheNextRunAndEndsWithItsEntry() throws Exception {
        finish(startWaiting("first", "-Dtroupe.test.keep=30m"));
        finish(startWaiting("second", "-Dtroupe.test.keep=30m"));
        assertThat(directory.resolve("second")).hasSameTextualContentAs(directory.resolve("first"));
        Subprocess.output("rm", "-r", directory.resolve("home/kept").toString());
    }

    @Test
    void realContainersRunInAPrivilegedContainer() throws IOException {
        Subprocess.Result run = project.run(options("-Dtroupe.test.privileged=true"), "ForwardTest");
        assertThat(run.exitCode()).as(run.toString()).isZero();
    }

    /** The other classes of the library look at the processes and files of a host on this machine. */
    @Test
    void theLibrarysOwnTestsOfASimulatedClusterPass() throws IOException {
        List<String> command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java"));
        command.addAll(options("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
        command.addAll(
                List.of("-Dtroupe.home=" + UserProject.CHECKOUT, "-Djava.io.tmpdir=" + directory.resolve("tmp")));
        Path program = BuiltArtifacts.jars("program").getFirst();
        command.addAll(List.of("-cp", System.getProperty("java.class.path") + File.pathSeparator + program));
        command.addAll(List.of("org.junit.platform.console.ConsoleLauncher", "execute", "--fail-if-no-tests"));
        for (Class<?> tests : List.of(
                ITSimulatedTests.class, ITDirectoriesAndSizes.class, ITOverwritingTests.class, ITDataChecks.class)) {
            Stream<String> line = Stream.concat(command.stream(), Stream.of("-c=" + tests.getName()));
            Subprocess.Result run = Subprocess.run(Programs.local(line.toList()), "", Duration.ofMinutes(8));
            assertThat(run.exitCode()).as(run.toString()).isZero();
        }
    }
}
