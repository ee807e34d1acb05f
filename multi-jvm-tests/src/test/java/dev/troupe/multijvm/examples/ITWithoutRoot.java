package dev.troupe.multijvm.examples;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consistency.fault.TestLogs;
import dev.troupe.host.file.FileTrees;
import dev.troupe.host.process.Subprocess;
import dev.troupe.kubectl.KubectlProgram;
import dev.troupe.multijvm.ClusterUnderTest;
import dev.troupe.multijvm.OwnCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An ordinary user follows the README with a simulated cluster. */
@OwnCluster
class ITWithoutRoot {
    /** The user may be unable to enter the checkout or the JDK's folder, so both appear as an installed program. */
    private static final String INSTALL = """
        cp -RLp "$1/cli/target/program" "$0/program"
        cp "$1/troupe" "$0/program/"
        mkdir "$0/program/runtime"
        cp "$2" "$0/bin/kubectl"
        cat >"$0/as-user" <<'END'
        #!/bin/sh
        exec unshare --mount sh -c 'mount --bind "$JAVA_HOME" program/runtime &&
          exec setpriv --reuid=65534 --regid=65534 --clear-groups program/troupe "$@"' - "$@"
        END
        chmod +x "$0/as-user"
        chown -R 65534 "$0"
        """;

    private static final String AFTERWARDS = """
        ```console
        $ ./troupe kubectl rollout status deployment/web
        …
        deployment "web" successfully rolled out
        $ ./troupe kubectl get --raw /ui/ | grep -c '<title>'
        1
        $ ss -Hlntup | grep "pid=$(cat .troupe/node.pid)," | awk '{ print $5 }' | grep -cvF 127.0.0.1 # fails
        0
        $ ./troupe down
        $ ./troupe up --runtime simulated --nodes 3 # fails
        …needs root…
        $ ./troupe up --runtime simulated
        …
        No container runs in it…
        $ ./troupe kubectl --kubeconfig alice.kubeconfig get deployments -o name
        deployment.apps/web
        $ ./troupe down --purge
        $ pgrep -cf "$PWD/.troupe" # fails
        0
        ```
        """;

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void theExampleWorksOnTheLoopbackAndSurvivesARestart() throws IOException, InterruptedException {
        Path home = ClusterUnderTest.newDirectory();
        ReaderShell shell = new ReaderShell(home, home.resolve("as-user"));
        Subprocess.output(
                "sh",
                "-ec",
                INSTALL,
                home.toString(),
                System.getProperty("troupe.home"),
                KubectlProgram.matching().toString());
        try {
            shell.follow(
                    ReaderShell.page("README.md").replace("$ ./troupe up\n", "$ ./troupe up --runtime simulated\n"));
            shell.follow(AFTERWARDS);
            assertThat(home.resolve(".troupe")).doesNotExist();
        } finally {
            TestLogs.keep("cluster", home.resolve(".troupe"));
            if (!Files.exists(home.resolve(".troupe")) || shell.run("./troupe down --purge") == 0) {
                FileTrees.delete(home);
            }
        }
    }
}
