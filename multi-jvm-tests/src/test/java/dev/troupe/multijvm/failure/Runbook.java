package dev.troupe.multijvm.failure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.host.process.Subprocess;
import dev.troupe.kubectl.KubectlProgram;
import dev.troupe.multijvm.ClusterUnderTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Runs the commands of docs/disasters.md in a local cluster. */
final class Runbook {
    private static final Path HOME = Path.of(System.getProperty("troupe.home"));
    private static final String SHELL = """
            cd "$1"; export HOME="$1/home" KUBECONFIG="$1/kubeconfig" JAVA_HOME="$2" TROUPE_BUILD=no
            launcher=$3 client=$4
            troupe() { "$launcher" "$@"; }
            kubectl() { "$client" "$@"; }
            """;

    private Runbook() {}

    /** Runs the first block below a heading, with a value in the place of the page's example. */
    static void follow(ClusterUnderTest cluster, String heading, String example, String value)
            throws IOException, InterruptedException {
        String page = Files.readString(HOME.resolve("docs/disasters.md"));
        String section = page.substring(page.indexOf("\n## " + heading + '\n'));
        String commands = section.split("```(sh)?\n", 3)[1].replace(example, value);
        Subprocess.Result result = Subprocess.run(
                List.of(
                        "sh",
                        "-ec",
                        SHELL + commands,
                        "runbook",
                        cluster.directory().toString(),
                        System.getProperty("java.home"),
                        HOME.resolve("troupe").toAbsolutePath().toString(),
                        KubectlProgram.find().toString()),
                "",
                Duration.ofMinutes(2));
        assertThat(result.exitCode()).as(result.said()).isZero();
    }
}
