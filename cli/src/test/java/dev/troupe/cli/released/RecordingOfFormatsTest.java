package dev.troupe.cli.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.cli.Terminal;
import dev.troupe.history.recording.RecordingFile;
import dev.troupe.history.recording.RecordingServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The recording that a release has written of a chaos run opens with its verdict, its history and its logs. */
class RecordingOfFormatsTest {
    private static final Path FILE = Path.of("src/test/resources/format-6/chaos-run.rec");

    @Test
    void hasTheVerdict() {
        Terminal.Outcome outcome = Terminal.run(List.of("open", FILE.toString(), "--", "true"));
        assertThat(outcome.exitCode()).as(outcome.errors()).isZero();
        assertThat(outcome.errors()).contains("Verdict: Failed", "the ledger is short of an order");
    }

    @Test
    void hasTheChangesAndTheLogs(@TempDir Path directory) throws IOException {
        try (RecordingServer server = new RecordingServer(RecordingFile.read(FILE))) {
            Path kubeconfig = Files.writeString(directory.resolve("kubeconfig"), server.kubeconfig());
            assertThat(troupe("replay --at 2027-01-05T15:09:20Z --kind pods", kubeconfig))
                    .contains("frontend-nzp8s")
                    .doesNotContain("frontend-qfgl5");
            assertThat(troupe("replay --kind pods", kubeconfig))
                    .contains("frontend-qfgl5")
                    .doesNotContain("frontend-nzp8s");
            assertThat(troupe("logs job/report -n shop", kubeconfig))
                    .containsSubsequence("counting orders", "one is missing");
        }
    }

    private static String troupe(String command, Path kubeconfig) {
        List<String> arguments = new ArrayList<>(List.of(command.split(" ")));
        arguments.addAll(List.of("--kubeconfig", kubeconfig.toString()));
        Terminal.Outcome outcome = Terminal.run(arguments);
        assertThat(outcome.exitCode()).as(outcome.errors()).isZero();
        return outcome.output();
    }
}
