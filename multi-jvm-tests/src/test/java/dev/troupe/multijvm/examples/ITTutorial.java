package dev.troupe.multijvm.examples;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consistencytests.fault.TestLogs;
import dev.troupe.host.file.FileTrees;
import dev.troupe.host.process.Subprocess;
import dev.troupe.multijvm.ClusterUnderTest;
import dev.troupe.multijvm.OwnCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A newcomer's way through the manual. The pages share one cluster, which their own commands start and remove, so it cannot be
 * the common one.
 */
@OwnCluster
class ITTutorial {
    private static final String LAST_STEP = "## From Java to HTTPS";

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES) // many commands start a JVM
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
            useHostsJava(checkout);
            shell.follow(tutorial.substring(tutorial.indexOf(LAST_STEP)));
            assertThat(checkout.resolve(".troupe")).doesNotExist();
        } finally {
            TestLogs.keep("cluster", checkout.resolve(".troupe"));
            if (!Files.exists(checkout.resolve(".troupe")) || shell.run("./troupe down --purge") == 0) {
                FileTrees.delete(checkout);
            }
        }
    }

    /** Lets Jib build from nothing and this machine's Java, because tests reach no outside registry. */
    private static void useHostsJava(Path checkout) throws IOException {
        Path root = checkout.resolve("base");
        Path jlink = Path.of(System.getProperty("java.home"), "bin", "jlink");
        String script = """
    "$1" --add-modules jdk.httpserver --output "$2/opt/java"
    ldd "$2/opt/java/bin/java" "$2"/opt/java/lib/*.so "$2"/opt/java/lib/server/*.so |
      grep -oE '\\s/(usr/)?lib\\S+' | sort -u | xargs cp -L --parents -t "$2"
    """;
        Subprocess.Result made = Subprocess.run(
                List.of("sh", "-ec", script, "-", jlink.toString(), root.toString()), "", Duration.ofMinutes(5));
        assertThat(made.ok()).as(made.output() + made.errors()).isTrue();
        Files.write(
                Files.createDirectories(checkout.resolve("hello/.mvn")).resolve("maven.config"),
                List.of(
                        "-Djib.from.image=scratch",
                        "-Djib.extraDirectories.paths=" + root,
                        "-Djib.extraDirectories.permissions=/**=755",
                        "-Djib.container.environment=PATH=/opt/java/bin",
                        "-Djib.disableUpdateChecks=true"));
    }
}
