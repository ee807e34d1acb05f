package dev.troupe.cli.command;

import dev.troupe.apicommands.command.DirectoryOption;
import dev.troupe.cli.local.LocalCluster;
import dev.troupe.cli.local.RootlessCluster;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code troupe down}. */
@Command(name = "down", description = "Stops the local cluster; its state stays.")
public final class DownCommand implements Callable<Integer> {
    @Mixin
    private DirectoryOption where = new DirectoryOption();

    @Option(names = "--purge", description = "Removes the state too.")
    private boolean purge;

    @Override
    public Integer call() throws IOException {
        if (where.directory().isRootless()) {
            RootlessCluster rootless = new RootlessCluster(where.directory(), System.err::println);
            rootless.down();
            if (purge) {
                rootless.purge();
            }
            return 0;
        }
        LocalCluster cluster = new LocalCluster(where.directory(), System.err::println);
        cluster.down();
        if (purge && where.directory().hasOtherFiles()) {
            System.err.println("its files belong to something else, so nothing was removed");
        } else if (purge) {
            cluster.purge();
        }
        return 0;
    }
}
