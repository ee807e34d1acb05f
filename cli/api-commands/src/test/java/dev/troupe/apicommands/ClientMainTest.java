package dev.troupe.apicommands;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** This module's class path is that of the client's archive. */
class ClientMainTest {
    @ParameterizedTest
    @ValueSource(strings = {"init", "image make", "upgrade finish", "backup verify"})
    void saysWhereTheCommandsOfMachinesAre(String command) {
        StringWriter errors = new StringWriter();
        CommandLine commands = CommandRunner.commandLine(ClientMain.addTo(new CommandTable()), "")
                .setErr(new PrintWriter(errors, true));

        assertThat(ClientMain.run(commands, command.split(" "))).isOne();
        assertThat(errors.toString()).startsWith("troupe: troupe " + command + " needs the programs of a node");
    }
}
