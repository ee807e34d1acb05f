package dev.troupe.cli.command;

import dev.troupe.apicommands.history.HistoryQuery;
import dev.troupe.cli.fork.UnprivilegedFork;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code troupe fork-run}: the part of {@code troupe fork} that runs in the namespaces of a user without root. */
@Command(name = "fork-run", hidden = true, description = "Runs a fork until its standard input ends.")
public final class ForkRunCommand implements Callable<Integer> {
    @Parameters(paramLabel = "FILE", index = "0", description = "The backup.")
    private Path backup = Path.of("");

    @Parameters(paramLabel = "SOCKET", index = "1", description = "The unix socket that leads to its API.")
    private Path socket = Path.of("");

    @Option(names = "--at", description = "Begins with the state at this time.")
    private @Nullable String at;

    @Override
    public Integer call() throws IOException {
        UnprivilegedFork.runInside(backup, at == null ? null : HistoryQuery.resolve("--at", at), socket);
        return 0;
    }
}
