package dev.troupe.persistence.replication.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Logs outlive versions, so these bytes must stay readable. */
class LogEntryTest {
    private static final String HEADER = "01" + "000161" + "0000000000000002" + "0000000000000003";

    private static String hex(String text) {
        return HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String named(String command) {
        return HEADER + "%04x".formatted(command.length()) + hex(command);
    }

    private static LogEntry decode(String hex) throws IOException {
        return LogEntry.decode(new ByteArrayInputStream(HexFormat.of().parseHex(hex)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Enter         | {"epoch":1,"uid":-5}
        Found         | {"epoch":1,"uid":5}
        Down          | {"uid":5}
        Admit         | {"id":"b-1","name":"b","address":"192.0.2.2:25521"}
        Remove        | {"id":"b-1"}
        Compact       | {"revision":7}
        Forget        | {"revision":7}
        AddKey        | {"id":"k","wrapped":"AQI=","createdMillis":9}
        DeleteEvents  | {"persistenceId":"p","to":4}
        FinishUpgrade | {"schema":9}
        Fill          | {"bytes":"AAA="}
        """)
    void commandsKeepTheirForm(String name, String fields) throws IOException {
        String stored = named(name) + hex(fields);

        LogEntry entry = decode(stored);

        assertThat(entry.command().getClass().getSimpleName()).isEqualTo(name);
        assertThat(HexFormat.of().formatHex(entry.encode())).isEqualTo(stored);
    }

    @Test
    void rowsKeepTheirForm() throws IOException {
        LogRow row = new LogRow("p", 4, "w", 5, "", 7401, "1", new byte[] {9});
        String stored = named("Append") + "00000001" + "00000001" + "000170" + "0000000000000004" + "000177"
                + "0000000000000005" + "0000" + "00001ce9" + "000131" + "00000001" + "09";

        assertThat(decode(stored))
                .usingRecursiveComparison()
                .isEqualTo(new LogEntry("a", 2, 3, new LogCommand.Append(List.of(List.of(row)))));
        assertThat(HexFormat.of().formatHex(decode(stored).encode())).isEqualTo(stored);
    }

    @Test
    void aCommandOfANewerVersionIsNotSkipped() {
        assertThatThrownBy(() -> decode(named("Undo") + hex("{}"))).hasMessageContaining("Undo is of a newer version");
    }
}
