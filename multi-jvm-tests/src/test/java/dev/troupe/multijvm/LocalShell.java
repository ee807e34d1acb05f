package dev.troupe.multijvm;

import dev.troupe.host.process.Subprocess;
import dev.troupe.kubectl.KubectlProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * The shell of a local cluster's administrator.
 *
 * @param directory of the cluster; commands run in it
 */
public record LocalShell(Path directory) implements Runbook.Shell {
    private static final String PROFILE = """
            cd "$1"; export HOME="$1/home" KUBECONFIG="$1/kubeconfig" JAVA_HOME="$2" TROUPE_BUILD=no
            launcher=$3 client=$4
            troupe() { "$launcher" "$@"; }
            kubectl() { "$client" "$@"; }
            """;

    /** Commands find the cluster by {@code KUBECONFIG}. */
    public static LocalShell of(ClusterUnderTest cluster) {
        return new LocalShell(cluster.directory());
    }

    @Override
    public Subprocess.Result run(String script) throws IOException, InterruptedException {
        return Subprocess.run(
                List.of(
                        "sh",
                        "-ec",
                        PROFILE + script,
                        "runbook",
                        directory.toString(),
                        System.getProperty("java.home"),
                        Path.of(System.getProperty("troupe.home"), "troupe")
                                .toAbsolutePath()
                                .toString(),
                        KubectlProgram.matching().toString()),
                "",
                Duration.ofMinutes(4));
    }
}
