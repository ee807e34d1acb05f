package dev.troupe.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.cli.Terminal;
import dev.troupe.version.TroupeVersion;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TestHostCommandTest {
    @ParameterizedTest
    @CsvSource({"--library=99.0.0, 99.0.0", "'', 0.4.0"})
    void refusesALibraryOfAnotherVersionBeforeItStartsAnything(String option, String version, @TempDir Path directory) {
        String command = "test-host %s --home=%s --starter=%d --kubeconfig=%s %s"
                .formatted(directory, directory, Integer.MAX_VALUE, directory.resolve("missing"), option);

        Terminal.Outcome outcome = Terminal.run(List.of(command.strip().split(" ")));

        assertThat(outcome.exitCode()).isEqualTo(1);
        String own = TroupeVersion.TEXT.replaceFirst("\\+.*", "");
        assertThat(outcome.errors()).contains("troupe-junit " + version + " cannot use Troupe " + own + ";");
        assertThat(directory).isEmptyDirectory();
    }
}
