package dev.troupe.apicommands.history;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.Json;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class LogPrinterTest {
    private static String raw(String line) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        new LogPrinter("raw", new PrintStream(out, true, UTF_8), System.err)
                .lines(new ByteArrayInputStream(Json.write(Json.object().put("line", line))));
        return out.toString(UTF_8);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\033[32m",
                "\033[38:5:1m",
                "\033[2J\033[1A",
                "\033[?25l",
                "\2331m",
                "\033]0;title\007",
                "\033]52;c;eA==\033\\",
                "\2350;title\234",
                "\033P$q\033\\",
                "\033(0",
                "\033c"
            })
    void removesSequences(String sequence) throws IOException {
        assertThat(raw("\tä" + sequence + "b" + sequence + "\r")).isEqualTo("\täb\n");
    }

    @Test
    void whatIsLeftCannotControlATerminal() throws IOException {
        assertThat(raw("\033\033[m[2J\r\b\033]open")).isEqualTo("\\u001b[2J\\u000d\\u0008open\n");
    }
}
