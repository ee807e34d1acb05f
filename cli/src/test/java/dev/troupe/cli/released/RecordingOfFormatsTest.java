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
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The recording that a release has written of a chaos run opens with its verdict, its history and its logs. */
class RecordingOfFormatsTest {
    @ParameterizedTest
    @ValueSource(ints = {6, 7})
    void hasTheVerdict(int format) {
        Terminal.Outcome outcome = Terminal.run(List.of("open", file(format).toString(), "--", "true"));
        assertThat(outcome.exitCode()).as(outcome.errors()).isZero();
        assertThat(outcome.errors()).contains("Verdict: Failed", "the ledger is short of an order");
    }

    @ParameterizedTest
    @CsvSource({
        "6,2027-01-05T15:09:20Z,frontend-nzp8s,frontend-qfgl5",
        "7,2027-01-10T01:42:29Z,frontend-9l799,frontend-vsvsl"
    })
    void hasTheChangesAndTheLogs(int format, String start, String deleted, String replacement, @TempDir Path directory)
            throws IOException {
        try (RecordingServer server = new RecordingServer(RecordingFile.read(file(format)))) {
            Path kubeconfig = Files.writeString(directory.resolve("kubeconfig"), server.kubeconfig());
            assertThat(troupe("replay --at " + start + " --kind pods", kubeconfig))
                    .contains(deleted)
                    .doesNotContain(replacement);
            assertThat(troupe("replay --kind pods", kubeconfig))
                    .contains(replacement)
                    .doesNotContain(deleted);
            assertThat(troupe("logs job/report -n shop", kubeconfig))
                    .containsSubsequence("counting orders", "one is missing");
        }
    }

    private static Path file(int format) {
        return Path.of("src/test/resources/format-" + format + "/chaos-run.rec");
    }

    private static String troupe(String command, Path kubeconfig) {
        List<String> arguments = new ArrayList<>(List.of(command.split(" ")));
        arguments.addAll(List.of("--kubeconfig", kubeconfig.toString()));
        Terminal.Outcome outcome = Terminal.run(arguments);
        assertThat(outcome.exitCode()).as(outcome.errors()).isZero();
        return outcome.output();
    }
}
