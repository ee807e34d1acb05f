package dev.troupe.apicommands.command;

import java.io.Console;
import java.io.IOException;
import java.util.List;
import java.util.Locale;

/** The question before a command changes what it has just described. */
public final class Confirmation {
    private Confirmation() {}

    /** @throws IOException unless the user agrees */
    public static void require(String question) throws IOException {
        Console console = System.console();
        if (console == null || !console.isTerminal()) {
            throw new IOException("nothing was changed: there is no terminal to ask; add --yes to carry out this plan");
        }
        String answer = console.readLine("%s [y/N] ", question);
        if (answer == null || !List.of("y", "yes").contains(answer.strip().toLowerCase(Locale.ROOT))) {
            throw new IOException("nothing was changed");
        }
    }
}
