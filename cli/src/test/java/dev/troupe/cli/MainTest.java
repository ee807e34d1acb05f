package dev.troupe.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class MainTest {
    /** The generators of man pages and shell completion take a class. */
    @Test
    void theCompleteClassDeclaresAllCommands() {
        CommandLine declared = new CommandLine(new Main.Complete());

        assertThat(declared.getCommandName()).isEqualTo("troupe");
        assertThat(declared.getSubcommands())
                .containsKeys("up", "help")
                .containsOnlyKeys(Main.commandLine().getSubcommands().keySet());
    }

    @Test
    void theHelpListsEachVisibleCommandUnderATopic() {
        String help = Terminal.run("--help").output();
        assertThat(help)
                .containsSubsequence(
                        "Run a cluster on this machine:", "\n  up ", "Look into the past, and undo:", "\n  why ")
                .doesNotContain("Only Troupe runs these");
        Main.commandLine()
                .getSubcommands()
                .forEach((name, command) -> assertThat(help.contains("\n  " + name + ' '))
                        .as(name)
                        .isEqualTo(!command.getCommandSpec().usageMessage().hidden()));
        assertThat(Terminal.run("backup", "--help").output()).contains("Commands:", "  verify ");
    }
}
