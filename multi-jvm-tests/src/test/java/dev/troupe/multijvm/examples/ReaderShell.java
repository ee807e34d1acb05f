package dev.troupe.multijvm.examples;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.host.process.Subprocess;
import dev.troupe.kubectl.KubectlProgram;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Map;
import java.util.Set;

/**
 * The shell of somebody who follows the manual. Its directory stands for the checkout: {@code ./troupe} there is the build
 * under test, with an isolated cluster in {@code .troupe}. Variables last from one command to the next.
 */
final class ReaderShell {
    private static final Path HOME = Path.of(System.getProperty("troupe.home"));
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private static final String LAUNCHER = """
            case $1 in up) set -- "$@" --isolated ;; kubectl) shift && exec "$LAUNCHER" kubectl --dir "$PWD/.troupe" "$@" ;; esac
            case "$1 $2" in "image make" | "registry run") ;; *) set -- "$@" --dir "$PWD/.troupe" ;; esac
            exec "$LAUNCHER" "$@"
            """;

    private final Path directory;
    private final Path launcher;

    ReaderShell(Path directory) throws IOException, InterruptedException {
        this(directory, HOME.resolve("troupe"));
    }

    ReaderShell(Path directory, Path launcher) throws IOException, InterruptedException {
        this.directory = directory;
        this.launcher = launcher;
        script(directory.resolve("troupe"), LAUNCHER);
        script(
                Files.createDirectory(directory.resolve("bin")).resolve("kubectl"),
                "exec '" + KubectlProgram.matching() + "' \"$@\"\n");
        script(directory.resolve("bin/sudo"), "exec \"$@\"\n"); // this reader is root already
        Files.createFile(directory.resolve("variables"));
    }

    private static void script(Path file, String text) throws IOException {
        Files.writeString(file, "#!/bin/sh\n" + text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    /** @param path relative to the checkout */
    static String page(String path) throws IOException {
        return Files.readString(HOME.resolve(path));
    }

    /** Runs the commands of a page, and compares their output and exit codes with it. */
    void follow(String page) throws IOException, InterruptedException {
        PageCommand.follow(
                page,
                line -> new Subprocess.Result(run(line), Files.readString(directory.resolve("output")), ""),
                TIMEOUT);
    }

    /** Returns the exit code. The output goes to a file, because {@code troupe up} leaves processes running. */
    int run(String line) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(
                        "bash",
                        "-c",
                        "set -a -o pipefail; . ./variables\n" + line + "\ncode=$?; export -p >variables; exit $code")
                .directory(directory.toFile())
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("output").toFile());
        Map<String, String> variables = builder.environment();
        variables.keySet().retainAll(Set.of("PATH")); // no proxy, and no kubeconfig of another cluster
        variables.merge("PATH", directory + "/bin", (path, first) -> first + ':' + path);
        variables.put("HOME", directory.toString());
        variables.put("JAVA_HOME", System.getProperty("java.home"));
        variables.put("LAUNCHER", launcher.toString());
        variables.put("TROUPE_BUILD", "no");
        Process process = builder.start();
        try {
            assertThat(process.waitFor(TIMEOUT)).as("%s has ended", line).isTrue();
            return process.exitValue();
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }
}
