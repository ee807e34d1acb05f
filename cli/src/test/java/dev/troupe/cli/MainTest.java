package dev.troupe.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class MainTest {
    /** The generators of man pages and shell completion read only annotations. */
    @Test
    void theCompleteClassDeclaresAllCommands() {
        CommandLine declared = new CommandLine(new Main.Complete());

        assertThat(declared.getCommandName()).isEqualTo("troupe");
        assertThat(declared.getSubcommands())
                .containsKeys("up", "help")
                .containsOnlyKeys(Main.commandLine().getSubcommands().keySet());
    }
}
