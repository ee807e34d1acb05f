package dev.troupe.cli.command;

import dev.troupe.apicommands.command.DirectoryOption;
import dev.troupe.apicommands.command.LayoutOptions;
import dev.troupe.backup.BackupKey;
import dev.troupe.backup.BackupSettings;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code troupe backup key}. */
@Command(
        name = "key",
        description =
                "Prints the key of the backups that the cluster makes by itself. Keep it away from the cluster and"
                        + " from the backups. With both, anybody has all rights in the cluster.")
public final class BackupKeyCommand implements Callable<Integer> {
    @Mixin
    private DirectoryOption where = new DirectoryOption();

    @Mixin
    private LayoutOptions machine = new LayoutOptions();

    @Option(
            names = "--new",
            description = "Prints a new key, and changes nothing. A control node uses it as soon as it is in"
                    + " /etc/troupe/pki/backup.key.")
    private boolean fresh;

    @Override
    public Integer call() throws IOException {
        if (fresh) {
            System.out.print(BackupKey.random().text());
            return 0;
        }
        BackupSettings node = PlaceOptions.node(where, machine.layout())
                .orElseThrow(() -> new IllegalStateException(
                        "the key comes from the CA's key: run this as root on a control node, or use --dir"));
        System.out.print(BackupKey.ofCluster(node.node().pki()).text());
        return 0;
    }
}
