package dev.troupe.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.host.file.FileTrees;
import dev.troupe.version.TroupeVersion;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The script {@code troupe}, as a user starts it: a copy in its own checkout, whose program is the class path of this
 * test.
 */
@Tag("thorough")
class LauncherTest {
    private static final int TIMEOUT_SECONDS = 120;

    @TempDir
    Path checkout;

    private record Result(int exitCode, String out, String err) {}

    @BeforeEach
    void copy() throws IOException {
        Files.createDirectories(checkout.resolve("packaging"));
        for (String script : List.of(
                "troupe",
                "packaging/checkout.sh",
                "packaging/host.sh",
                "packaging/tests.sh",
                "packaging/training.sh")) {
            Files.copy(Path.of("..", script), checkout.resolve(script), StandardCopyOption.COPY_ATTRIBUTES);
        }
        // Root may have downloaded a JDK on this machine.
        Files.writeString(checkout.resolve("packaging/host.sh"), "tools=$HOME\n", StandardOpenOption.APPEND);
        Files.createDirectories(checkout.resolve("cli/target/program"));
        Files.createDirectories(checkout.resolve("home"));
        writeClassPath(checkout.resolve("cli/target/program/cli-0.jar"));
    }

    /** A jar that only refers to the class path of the test. */
    private static void writeClassPath(Path jar) throws IOException {
        String path = System.getProperty("java.class.path");
        List<String> urls = Arrays.stream(path.split(File.pathSeparator, -1))
                .map(entry -> Path.of(entry).toUri().toString())
                .toList();
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, String.join(" ", urls));
        try (OutputStream out = Files.newOutputStream(jar)) {
            new JarOutputStream(out, manifest).close();
        }
    }

    private Result troupe(Map<String, String> environment, String... arguments)
            throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(List.of(checkout.resolve("troupe").toString()));
        command.addAll(List.of(arguments));
        Path out = checkout.resolve("out.txt");
        Path err = checkout.resolve("err.txt");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(checkout.toFile())
                .redirectOutput(out.toFile())
                .redirectError(err.toFile());
        Map<String, String> all = builder.environment();
        String path = all.getOrDefault("PATH", "/usr/bin:/bin");
        all.clear();
        all.putAll(Map.of(
                "PATH",
                path,
                "HOME",
                checkout.resolve("home").toString(),
                "JAVA_HOME",
                System.getProperty("java.home"),
                "TROUPE_BUILD",
                "no"));
        all.putAll(environment);
        all.values().removeIf(String::isEmpty);
        Process process = builder.start();
        process.getOutputStream().close();
        assertThat(process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS))
                .as(Files.readString(err))
                .isTrue();
        return new Result(process.exitValue(), Files.readString(out), Files.readString(err));
    }

    @Test
    void saysWhereItLookedForAJdk() throws Exception {
        String nowhere = checkout.resolve("jdks/*").toString();
        Result result = troupe(Map.of("JAVA_HOME", "", "TROUPE_JDKS", nowhere), "status");
        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.out()).isEmpty();
        assertThat(result.err()).isEqualTo("""
            troupe: no JDK 25 found. Looked at JAVA_HOME and in /usr/lib/jvm, /opt, ~/.sdkman and ~/.jdks.
                    Install one (for instance Temurin 25) or set JAVA_HOME to it.
            """);
    }

    @Test
    void aJdkOfAnotherVersionIsNone() throws Exception {
        Path old = checkout.resolve("jdks/old");
        Files.createDirectories(old.resolve("bin"));
        Files.writeString(old.resolve("release"), "JAVA_VERSION=\"21.0.2\"\n");
        Files.createSymbolicLink(old.resolve("bin/javac"), Path.of("/bin/true"));
        String places = checkout.resolve("jdks/*").toString();
        Result refused = troupe(Map.of("JAVA_HOME", old.toString(), "TROUPE_JDKS", places), "status");
        assertThat(refused.exitCode()).isEqualTo(1);
        assertThat(refused.err()).startsWith("troupe: no JDK 25 found.");

        Files.createSymbolicLink(checkout.resolve("jdks/right"), Path.of(System.getProperty("java.home")));
        Result found = troupe(Map.of("JAVA_HOME", "", "TROUPE_JDKS", places), "--version");
        assertThat(found.exitCode()).as(found.err()).isZero();
        assertThat(found.out()).isEqualTo("troupe " + TroupeVersion.TEXT + "\n");
    }

    @Test
    void messagesOfTheJvmStayOutOfACommandsOutput() throws Exception {
        Result result = troupe(Map.of("JAVA_TOOL_OPTIONS", "-Xlog:gc -XX:+PrintCommandLineFlags"), "--version");
        assertThat(result.out()).isEqualTo("troupe " + TroupeVersion.TEXT + "\n");
    }

    @Test
    void theOptionsThatACiJobGivesAllJvmsDoNotStopTheProgram() throws Exception {
        String options = "-XX:+UseG1GC -Xms512m -Dkept='a b' -Djava.security.manager=allow";
        Result result = troupe(Map.of("JAVA_TOOL_OPTIONS", options, "JDK_JAVA_OPTIONS", "-XX:+UseZGC"), "--version");
        assertThat(result.out()).as(result.err()).isEqualTo("troupe " + TroupeVersion.TEXT + "\n");
        assertThat(result.err().strip()).matches("Picked up JAVA_TOOL_OPTIONS: +-Dkept='a b'");
    }

    /** The JVM reads this variable after the command line, so the launcher cannot switch its log off. */
    @Test
    void messagesOfTheJvmAreNoOptionsOfANode() throws Exception {
        Result result = troupe(Map.of("_JAVA_OPTIONS", "-Xlog:gc"), "node-run", "--help");
        assertThat(result.exitCode()).as(result.err()).isZero();
        assertThat(result.out()).contains("Usage: troupe node-run");
    }

    /** With the files of a package; without a JDK's compiler, Maven, or a checkout's scripts. */
    @Test
    void anInstalledOneRunsOnItsOwnRuntime() throws Exception {
        Files.delete(checkout.resolve("packaging/checkout.sh"));
        Files.createSymbolicLink(checkout.resolve("runtime"), Path.of(System.getProperty("java.home")));
        Files.move(checkout.resolve("cli/target/program/cli-0.jar"), checkout.resolve("cli-0.jar"));
        Result help = troupe(Map.of("JAVA_HOME", "", "TROUPE_BUILD", ""), "up", "--help");
        assertThat(help.exitCode()).as(help.err()).isZero();
        assertThat(help.out()).contains("/var/lib/troupe/local");
        Result refused = troupe(Map.of("JAVA_HOME", ""), "test");
        assertThat(refused.exitCode()).isEqualTo(2);
        assertThat(refused.err()).startsWith("Unmatched argument at index 0: 'test'");
    }

    @Test
    void aShutdownAsksSystemdForTimeBeforeItsJvmStarts() throws Exception {
        Path notify = Files.createDirectories(checkout.resolve("bin")).resolve("systemd-notify");
        Files.writeString(notify, "#!/bin/sh\necho \"$@\"\n");
        assertThat(notify.toFile().setExecutable(true)).isTrue();
        String path = notify.getParent() + File.pathSeparator + System.getenv("PATH");
        Result result = troupe(Map.of("PATH", path, "NOTIFY_SOCKET", "unused"), "node-shutdown", "--help");
        assertThat(result.out()).startsWith("EXTEND_TIMEOUT_USEC=300000000\nUsage: ");
    }

    @Test
    void theStatusOfNoClusterIsThree() throws Exception {
        Path none = checkout.resolve("none");
        Result result = troupe(Map.of(), "status", "--dir", none.toString());
        assertThat(result.exitCode()).isEqualTo(3);
        assertThat(result.err()).isEqualTo("there is no cluster in " + none + "\n");
        assertThat(none).doesNotExist();
    }

    /** A service has no locale either: without one the JVM would read file names as ASCII. */
    @Test
    void filesMayHaveAnyNameWhereNoLocaleIsSet() throws Exception {
        Result result = troupe(
                Map.of(), "status", "--dir", checkout.resolve("gr\u00f6\u00dfe").toString());
        assertThat(result.err()).isEqualTo("there is no cluster in " + checkout + "/gr\u00f6\u00dfe\n");
    }

    @Test
    void helpBuildsNothing() throws Exception {
        String manual = "# Commands\n\nwhat they do\n";
        Files.createDirectories(checkout.resolve("docs/reference"));
        Files.writeString(checkout.resolve("docs/reference/commands.md"), manual);
        FileTrees.delete(checkout.resolve("cli"));
        for (String command : List.of("up", "status", "--help")) {
            Result help = troupe(Map.of("TROUPE_BUILD", ""), command, "--help");
            assertThat(help.exitCode()).as(help.err()).isZero();
            assertThat(help.out()).isEqualTo(manual);
        }
        assertThat(troupe(Map.of("TROUPE_BUILD", ""), "bench", "up", "--help").out())
                .startsWith("Usage: ./troupe bench NAME");
        assertThat(troupe(Map.of("TROUPE_BUILD", ""), "simulate", "--help").out())
                .startsWith("Usage: ./troupe simulate");
        assertThat(checkout.resolve("cli")).doesNotExist();
    }

    @Test
    void saysThatThereIsNoBuildIfItMayNotMakeOne() throws Exception {
        FileTrees.delete(checkout.resolve("cli"));

        Result status = troupe(Map.of(), "status");

        assertThat(status.exitCode()).isEqualTo(1);
        assertThat(status.err()).contains("this checkout has no build, and TROUPE_BUILD=no forbids one");
    }

    /** Calls the shell's functions after a build by Maven. */
    private Result afterBuild(String commands) throws Exception {
        Files.createDirectories(checkout.resolve("cli/target/lib"));
        Files.writeString(checkout.resolve("cli/target/cli-0.jar"), "new");
        Files.writeString(checkout.resolve("troupe"), """
            #!/usr/bin/env bash
            set -euo pipefail
            root=$(cd "$(dirname "$0")" && pwd)
            . "$root/packaging/checkout.sh"
            """ + commands);
        return troupe(Map.of());
    }

    @Test
    void aBuildChangesNoFileOfWhatRuns() throws Exception {
        Files.delete(checkout.resolve("cli/target/program/cli-0.jar"));
        Files.delete(checkout.resolve("cli/target/program"));
        Result result = afterBuild("""
            publish
            unused=$program
            publish
            used=$program
            tail -f "$used/cli-0.jar" >/dev/null &
            publish
            kill $!
            [ ! -e "$unused" ] && [ "$(cat "$used/cli-0.jar")" = new ] && [ "$used" != "$(newest_program)" ]
            """);
        assertThat(result.exitCode()).as(result.err()).isZero();
    }

    @Test
    void trainsUntilATrainingSucceeds() throws Exception {
        Result result = afterBuild("""
            unset TROUPE_BUILD
            say() { :; }
            ensure_user() { :; }
            attempt() { echo "$outcome"; [ "$outcome" = succeeds ]; }
            prepare() { java=(attempt); }
            program=$target/lib
            for outcome in fails succeeds superfluous; do train; done
            """);
        assertThat(result.out()).as(result.err()).isEqualTo("fails\nsucceeds\n");
    }

    @Test
    void oneTrainingRunsInTheBackgroundUntilItIsStopped() throws Exception {
        Result result = afterBuild("""
            unset TROUPE_BUILD
            say() { :; }
            ensure_user() { :; }
            attempt() { echo begun >>"$root/pipe"; sleep 600; }
            prepare() { java=(attempt); }
            program=$target/lib
            [ $# = 0 ] || { run_background_training; exit; }
            mkfifo "$root/pipe"
            train_in_background
            cat "$root/pipe"
            first=$(<"$training_lock")
            train_in_background
            is_training && [ "$first" = "$(<"$training_lock")" ] && echo alone
            stop_background_training
            is_training || [ -f "$program/trained" ] || echo stopped
            """);
        assertThat(result.out()).as(result.err()).isEqualTo("begun\nalone\nstopped\n");
    }

    @Test
    void everyCommandTellsItsUsage() throws Exception {
        for (String command : List.of("up", "init", "history compact", "image make", "kubectl", "restore")) {
            List<String> words = new ArrayList<>(List.of(command.split(" ", -1)));
            words.add("--help");
            Result result = troupe(Map.of(), words.toArray(String[]::new));
            assertThat(result.exitCode()).as(result.err()).isZero();
            assertThat(result.out()).startsWith("Usage: troupe " + command + " ");
            assertThat(result.err()).isEmpty();
        }
        assertThat(troupe(Map.of(), "help").out()).startsWith("Usage: troupe ");
        assertThat(troupe(Map.of(), "help", "up").out()).startsWith("Usage: troupe up ");
    }

    @Test
    void aCommandThatItDoesNotKnowIsRefused() throws Exception {
        Result result = troupe(Map.of(), "fly");
        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(result.err())
                .startsWith("Unmatched argument at index 0: 'fly'")
                .contains("Usage: troupe");
    }
}
