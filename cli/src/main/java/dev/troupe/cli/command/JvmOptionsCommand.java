package dev.troupe.cli.command;

import dev.troupe.cli.local.JvmOptions;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/** {@code troupe jvm-options}: prints the options for the JVM of a node that has its machine for itself, one a line. */
@Command(name = "jvm-options", hidden = true, description = "The options of a node's JVM on this machine.")
public final class JvmOptionsCommand implements Callable<Integer> {
    @Override
    public Integer call() {
        JvmOptions.forNode(Path.of(System.getProperty("troupe.home", ".")), 1).forEach(System.out::println);
        return 0;
    }
}
