package dev.troupe.multijvm.examples;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consistency.fault.TestLogs;
import dev.troupe.host.file.FileTrees;
import dev.troupe.multijvm.ClusterUnderTest;
import dev.troupe.multijvm.OwnCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A newcomer's way through the manual. The pages share one cluster, which their own commands start and remove, so it cannot be
 * the common one.
 */
@OwnCluster
class ITTutorial {
    private static final String LAST_STEP = "## Back up, and clean up";

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES) // many commands start a JVM
    void commandsPrintWhatThePagesShow() throws IOException, InterruptedException {
        String tutorial = ReaderShell.page("docs/start/tutorial.md");
        assertThat(tutorial).contains(LAST_STEP);
        assertThat(tutorial.replaceAll("(?ms)^```console$.*?^```$", ""))
                .as("blocks that would not be run")
                .doesNotContain("```");

        Path checkout = ClusterUnderTest.newDirectory();
        ReaderShell shell = new ReaderShell(checkout);
        try {
            shell.follow(ReaderShell.page("README.md"));
            shell.follow(tutorial.substring(0, tutorial.indexOf(LAST_STEP)));
            shell.follow(ReaderShell.page("docs/workloads/pods.md"));
            shell.follow(ReaderShell.page("docs/operations/troubleshooting.md"));
            shell.follow(tutorial.substring(tutorial.indexOf(LAST_STEP)));
            assertThat(checkout.resolve(".troupe")).doesNotExist();
        } finally {
            TestLogs.keep("cluster", checkout.resolve(".troupe"));
            if (!Files.exists(checkout.resolve(".troupe")) || shell.run("./troupe down --purge") == 0) {
                FileTrees.delete(checkout);
            }
        }
    }
}
