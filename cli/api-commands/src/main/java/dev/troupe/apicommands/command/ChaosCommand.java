package dev.troupe.apicommands.command;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/** {@code troupe chaos}. */
@Command(
        name = "chaos",
        description = "Breaks parts of a cluster by a scenario, and checks that applications survive it.",
        subcommands = {ChaosRunCommand.class})
public final class ChaosCommand implements Callable<Integer> {
    private static final int USAGE = 2;

    @Override
    public Integer call() {
        System.err.println("troupe chaos run FILE\ntroupe chaos serve\ntroupe chaos stop");
        return USAGE;
    }
}
