package dev.troupe.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.host.process.Subprocess;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The script that dpkg runs before it unpacks the package. */
class DebianPreinstTest {
    private static Subprocess.Result run(String arguments, boolean nodeRuns) throws IOException {
        String script = "systemctl() { %s; }; set -- %s; . ../packaging/debian/preinst".formatted(nodeRuns, arguments);
        return Subprocess.run(new ProcessBuilder("sh", "-c", script), "", Duration.ofMinutes(1));
    }

    @Test
    void refusesToReplaceARunningNodeOf010() throws IOException {
        Subprocess.Result result = run("upgrade 0.1.0 0.4.0", true);

        assertThat(result.exitCode()).isOne();
        assertThat(result.errors()).contains("through 0.2.0 or 0.3.0");
    }

    @ParameterizedTest
    @CsvSource({"upgrade 0.1.0 0.4.0, false", "upgrade 0.2.0+1.gabc 0.4.0, true", "install, false"})
    void acceptsAStoppedNodeAndNewerVersions(String arguments, boolean nodeRuns) throws IOException {
        assertThat(run(arguments, nodeRuns).exitCode()).isZero();
    }
}
