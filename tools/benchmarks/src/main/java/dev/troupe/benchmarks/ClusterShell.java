package dev.troupe.benchmarks;

import dev.troupe.benchmarks.measure.Waiting;
import dev.troupe.host.file.FileTrees;
import dev.troupe.host.process.Programs;
import dev.troupe.host.process.Subprocess;
import dev.troupe.kubectl.KubectlProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Runs and times the commands that a user would type, in a temporary directory. They know {@code $kubectl} and {@code $troupe}. */
final class ClusterShell implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(30);

    private static final String CLAIM = """
            $kubectl create -f - <<END
            {"apiVersion": "v1", "kind": "PersistentVolumeClaim",
             "metadata": {"name": "%s", "annotations": {"local.troupe.dev/backup": "off"}},
             "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "%dM"}}}}
            END""";

    private static final String TIMED = """
            TIMEFORMAT='%%R %%U %%S'
            { time %s >output 2>&1; } 2>&1 || { tail -n 20 output >&2; exit 1; }""";

    private final Path directory;
    private final Map<String, String> variables = new HashMap<>();
    private final int megabytes;

    /** @param megabytes the size of the file that is moved */
    ClusterShell(int megabytes) throws IOException, InterruptedException {
        this.megabytes = megabytes;
        set("kubectl", KubectlProgram.matching());
        set("troupe", Path.of(System.getProperty("troupe.home", "."), "troupe").toAbsolutePath());
        set("TROUPE_BUILD", "no");
        set("megabytes", megabytes);
        this.directory = Files.createTempDirectory("troupe-bench");
    }

    /** Fills the file {@code source/data} with new random bytes. */
    void renewFile() throws IOException {
        run("mkdir -p source; head -c ${megabytes}MB /dev/urandom >source/data; sync source/data");
    }

    void set(String variable, Object value) {
        variables.put(variable, value.toString());
    }

    /** Returns the script's output, and fails if any of its commands fails. */
    String run(String script) throws IOException {
        ProcessBuilder bash = Programs.node(List.of("bash", "-euo", "pipefail", "-c", script));
        bash.directory(directory.toFile()).environment().putAll(variables);
        Subprocess.Result result = Subprocess.run(bash, "", LIMIT);
        if (!result.ok()) {
            throw new IOException(script + " failed: " + result.said());
        }
        return result.output().strip();
    }

    /** @param cpu of the command's process, and of the children for which it has waited */
    record Times(Duration elapsed, Duration cpu) {}

    /** Measures a command, whose output is only shown if it fails. */
    Times time(String command) throws IOException {
        List<Duration> times = Stream.of(run(TIMED.formatted(command)).split(" "))
                .map(seconds -> Duration.parse("PT" + seconds + "S"))
                .toList();
        return new Times(times.get(0), times.get(1).plus(times.get(2)));
    }

    /** Runs a script that moves the file once, and returns its megabytes per second. */
    double rate(String script) throws IOException {
        long begin = System.nanoTime();
        run(script);
        return megabytes / Waiting.secondsSince(begin);
    }

    /** Creates a claim of the default class without backups, with room for twice the file, and returns its name. */
    String newClaim() throws IOException {
        String name = Objects.prefix() + "data";
        run(CLAIM.formatted(name, 2 * megabytes));
        return name;
    }

    @Override
    public void close() throws IOException {
        FileTrees.delete(directory);
    }
}
