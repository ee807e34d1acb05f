package dev.troupe.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.cli.Terminal;
import dev.troupe.version.TroupeVersion;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TestHostCommandTest {
    @Test
    void refusesALibraryOfAnotherVersionBeforeItStartsAnything(@TempDir Path directory) {
        String command = "test-host %s --home=%s --starter=%d --kubeconfig=%s --library=99.0.0"
                .formatted(directory, directory, Integer.MAX_VALUE, directory.resolve("missing"));

        Terminal.Outcome outcome = Terminal.run(List.of(command.split(" ")));

        assertThat(outcome.exitCode()).isEqualTo(1);
        String own = TroupeVersion.TEXT.replaceFirst("\\+.*", "");
        assertThat(outcome.errors()).contains("troupe-junit 99.0.0 cannot use Troupe " + own + ";");
        assertThat(directory).isEmptyDirectory();
    }
}
