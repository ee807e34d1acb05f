package dev.troupe.host.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.codec.YamlDocuments;
import dev.troupe.apicommands.history.ChangeLine;
import dev.troupe.apicommands.history.DifferenceText;
import dev.troupe.apicommands.history.StatePrinter;
import dev.troupe.apicommands.history.StateTable;
import dev.troupe.nodeprocess.logging.NodeLogEncoder;
import dev.troupe.protocol.history.HistoryChange;
import dev.troupe.protocol.history.HistoryJson;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** What users wrote stays text. */
class TerminalTextTest {
    private static final String WRITTEN = "ä\u001b[31m\r\u009b" + (char) 0x202e + "\nforged";
    private static final String SHOWN = "ä\\u001b[31m\\u000d\\u009b\\u202e\\nforged";

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final PrintStream out = new TerminalStream(new PrintStream(bytes, true, StandardCharsets.UTF_8));

    private String printed() {
        return bytes.toString(StandardCharsets.UTF_8);
    }

    @Test
    void theCellsOfATableStayInTheirLine() {
        out.printf("%s %d%n", WRITTEN, 1);
        assertThat(printed()).isEqualTo(SHOWN + " 1\n");
    }

    @Test
    void furtherLinesOfAMessageAreIndented() {
        TerminalStream.messages(out).accept(WRITTEN);
        assertThat(printed()).isEqualTo(SHOWN.replace("\\n", "\n  ") + '\n');
    }

    @Test
    void jsonAndYamlKeepTheirMeaning() {
        ObjectNode object = Json.object().put(WRITTEN, WRITTEN);
        out.println(object);
        assertThat(Json.read(printed())).isEqualTo(object);
        StatePrinter.of("yaml", out).accept(object);
        assertThat(printed()).doesNotContain("\u009b", "\u001b");
        assertThat(YamlDocuments.read(bytes.toByteArray())).containsExactly(object, object);
    }

    @Test
    void aChangeStaysInItsLine() {
        ObjectNode event = Json.object().put("user", WRITTEN).put("name", WRITTEN);
        event.put("change", "changed").putArray("facts").add(WRITTEN);
        event.putObject("patch").put(WRITTEN, WRITTEN);
        event.putArray("fields").addObject().put("path", WRITTEN).put("after", WRITTEN);
        event.putObject("status").put("phase", WRITTEN);
        StateTable table = new StateTable();
        table.add(event);
        table.print(out);

        assertThat(ChangeLine.of(HistoryJson.read(event, HistoryChange.class)))
                .endsWith(": " + SHOWN + "; " + SHOWN + '=' + SHOWN)
                .hasLineCount(1);
        assertThat(new DifferenceText().add(event)).isEqualTo("~ /" + SHOWN + "\n    + " + SHOWN + ": " + SHOWN);
        assertThat(printed()).contains(SHOWN).hasLineCount(2);
    }

    @Test
    void noMessageOrCauseBeginsALineOfTheLog() {
        LoggerContext loggers = (LoggerContext) LoggerFactory.getILoggerFactory();
        NodeLogEncoder encoder = new NodeLogEncoder();
        encoder.setContext(loggers);
        encoder.setPattern("%msg%n");
        encoder.start();
        LoggingEvent event =
                new LoggingEvent("", loggers.getLogger("test"), Level.WARN, WRITTEN, new IOException(WRITTEN), null);
        assertThat(new String(encoder.encode(event), StandardCharsets.UTF_8))
                .startsWith(SHOWN.replace("\\n", "\n  "))
                .contains("IOException")
                .doesNotContain("\u001b", "\nforged");
    }
}
