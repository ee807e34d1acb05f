package dev.troupe.apicommands.command;

import dev.troupe.apicommands.access.OrphanedVolumes;
import dev.troupe.apicommands.volume.VolumeClient;
import dev.troupe.apicommands.volume.VolumeList;
import dev.troupe.host.terminal.TerminalText;
import dev.troupe.pki.client.RestClient;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code troupe volume}. */
@Command(
        name = "volume",
        description =
                "Lists, moves, restores, imports and exports volumes, and removes those that have no PersistentVolume.",
        mixinStandardHelpOptions = true,
        subcommands = {
            VolumeCommand.ListVolumes.class,
            VolumeOperationCommands.Move.class,
            VolumeOperationCommands.Promote.class,
            VolumeOperationCommands.Restore.class,
            VolumeTransferCommands.Import.class,
            VolumeTransferCommands.Export.class,
            VolumeCommand.Orphans.class,
            VolumeCommand.Remove.class
        })
public final class VolumeCommand implements Callable<Integer> {
    private static final int USAGE = 2;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @Override
    public Integer call() {
        System.err.println("""
                troupe volume list
                troupe volume move|promote|restore|import|export pvc/NAME
                troupe volume orphans
                troupe volume remove NAME…""");
        return USAGE;
    }

    private static OrphanedVolumes of(ClusterOptions cluster) throws IOException {
        return new OrphanedVolumes(cluster.credentials());
    }

    static RestClient client(ClusterOptions cluster) throws IOException {
        return cluster.credentials().client().timeout(TIMEOUT).build();
    }

    /** {@code troupe volume list}. */
    @Command(
            name = "list",
            description = "Lists local volumes with their nodes, their use, and the ages of their last snapshot,"
                    + " standby copy and backup. A ? stands for what you may not read, or what no node has measured.",
            mixinStandardHelpOptions = true)
    static final class ListVolumes implements Callable<Integer> {
        @Mixin
        private ClusterOptions cluster = new ClusterOptions();

        @Option(
                names = {"-n", "--namespace"},
                paramLabel = "NAMESPACE",
                description = "Only the claims of this namespace (default: all).")
        private String namespace = "";

        @Override
        public Integer call() throws IOException {
            try (RestClient api = client(cluster)) {
                VolumeList list = VolumeClient.of(api).list(namespace);
                if (list.claims().isEmpty()) {
                    System.err.println("No claim has a local volume.");
                } else {
                    list.lines(Instant.now()).forEach(line -> System.out.println(TerminalText.line(line)));
                }
            }
            return 0;
        }
    }

    /** {@code troupe volume orphans}. */
    @Command(
            name = "orphans",
            description = "Lists the volumes of all nodes whose content has no PersistentVolume, for example after a"
                    + " restore. Nodes report them every 30 s.",
            mixinStandardHelpOptions = true)
    static final class Orphans implements Callable<Integer> {
        private static final String FORMAT = "%-40s  %-15s  %-8s  %s%n";

        @Mixin
        private ClusterOptions cluster = new ClusterOptions();

        @Override
        public Integer call() throws IOException {
            try (OrphanedVolumes volumes = of(cluster)) {
                List<OrphanedVolumes.OnNode> orphans = volumes.list();
                if (orphans.isEmpty()) {
                    System.err.println("No node reports an orphaned volume.");
                } else {
                    System.out.printf(FORMAT, "NAME", "NODE", "STATUS", "PATH");
                }
                for (OrphanedVolumes.OnNode orphan : orphans) {
                    String status = orphan.isRemoving() ? "Removing" : "Kept";
                    System.out.printf(
                            FORMAT,
                            orphan.volume().name(),
                            orphan.node(),
                            status,
                            orphan.volume().path());
                }
            }
            return 0;
        }
    }

    /** {@code troupe volume remove}. */
    @Command(
            name = "remove",
            description = "Permanently deletes the content of orphaned volumes.",
            mixinStandardHelpOptions = true)
    static final class Remove implements Callable<Integer> {
        @Mixin
        private ClusterOptions cluster = new ClusterOptions();

        @Parameters(paramLabel = "NAME", arity = "1..*", description = "As troupe volume orphans shows it.")
        private List<String> names = List.of();

        @Override
        public Integer call() throws IOException {
            try (OrphanedVolumes volumes = of(cluster)) {
                List<OrphanedVolumes.OnNode> orphans = new ArrayList<>();
                for (String name : names) {
                    orphans.addAll(volumes.named(name));
                }
                for (OrphanedVolumes.OnNode orphan : orphans) {
                    volumes.remove(orphan);
                    System.out.printf(
                            "node %s deletes %s within 30 s, or when it is back%n",
                            orphan.node(), orphan.volume().path());
                }
            }
            return 0;
        }
    }
}
