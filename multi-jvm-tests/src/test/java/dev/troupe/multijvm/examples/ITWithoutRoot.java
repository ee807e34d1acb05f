package dev.troupe.multijvm.examples;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.multijvm.OwnCluster;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An ordinary user follows the README with a simulated cluster. */
@OwnCluster
class ITWithoutRoot {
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
        …was made with --nodes 1…
        $ ./troupe up --runtime containerd # fails
        …needs root…
        $ ./troupe up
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
        UnprivilegedShell user = UnprivilegedShell.create(UnprivilegedShell.NOBODY, UnprivilegedShell.AS_NOBODY);
        try {
            user.follow(ReaderShell.page("README.md")
                    .replace("$ sudo ./troupe up\n", "$ ./troupe up --runtime simulated\n"));
            user.follow(AFTERWARDS);
            assertThat(user.home().resolve(".troupe")).doesNotExist();
        } finally {
            user.remove();
        }
    }
}
