package dev.troupe.cli.command;

import com.typesafe.config.Config;
import dev.troupe.apicommands.access.NodeDirectories;
import dev.troupe.apicommands.command.DirectoryOption;
import dev.troupe.apicommands.command.LayoutOptions;
import dev.troupe.backup.BackupSettings;
import dev.troupe.cli.backup.NewerBackups;
import dev.troupe.cli.join.Reset;
import dev.troupe.cli.local.LocalRecovery;
import dev.troupe.nodeprocess.settings.NodeFile;
import dev.troupe.persistence.PersistenceSettings;
import dev.troupe.persistence.history.Restoration;
import dev.troupe.persistence.replication.ReplicationSettings;
import dev.troupe.persistence.replication.SurvivorRecovery;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code troupe recover}. */
@Command(
        name = "recover",
        description = {
            "Makes a cluster from this control node alone, after the majority of control nodes is gone for good.",
            "Writes that only the lost nodes had are gone. Make sure that those stay off. If several nodes have survived, use"
                    + " the one whose log ends with the highest term, and then the highest index."
        })
public final class RecoverCommand implements Callable<Integer> {
    @Mixin
    private DirectoryOption where = new DirectoryOption();

    @Mixin
    private LayoutOptions machine = new LayoutOptions();

    @Parameters(paramLabel = "NODE", arity = "0..1", description = "In a local cluster: the survivor.")
    private @Nullable String node;

    @Option(
            names = "--dry-run",
            description = "Shows how far the stopped node's log and the backups are, and changes nothing.")
    private boolean dryRun;

    @Option(
            names = "--ignore-backups",
            description = "Recovers although the backups have later writes, which are then lost.")
    private boolean ignoreBackups;

    @Option(names = "--node-conf", hidden = true, description = "The configuration of a local cluster's node.")
    private @Nullable Path configuration;

    @Override
    public Integer call() throws IOException, SQLException {
        if (configuration != null) {
            recover(configuration);
        } else if (node != null) {
            System.out.print(new LocalRecovery(where.directory()).recover(node, dryRun, ignoreBackups));
        } else {
            recoverMachine(machine.layout());
        }
        return 0;
    }

    private void recoverMachine(NodeDirectories layout) throws IOException, SQLException {
        if (!Files.exists(layout.adminConf())) {
            throw new IllegalArgumentException(
                    "this machine is no control node. For a local cluster, name the survivor:"
                            + " troupe recover NODE");
        }
        new Reset(layout).requireStopped();
        recover(layout.nodeConf());
        if (!dryRun) {
            System.out.println("""
                    Start this node: systemctl start troupe
                    Then delete the lost nodes with kubectl delete node. Run troupe rejoin on every other control node before
                    it starts again, which keeps its pods and volumes. Its arguments come from
                    troupe token create --control-plane --print-join-command""");
        }
    }

    private void recover(Path nodeConf) throws IOException, SQLException {
        Config config = NodeFile.settings(nodeConf);
        PersistenceSettings persistence = PersistenceSettings.from(config);
        if (!persistence.isEmbedded()) {
            throw new IOException("this cluster's control nodes share one database, so there is nothing to recover");
        }
        ReplicationSettings settings = ReplicationSettings.from(config);
        Restoration.within(persistence, database -> {
            SurvivorRecovery recovery = new SurvivorRecovery(settings, database);
            recovery.damage().ifPresent(System.out::println);
            SurvivorRecovery.Survivor survivor = recovery.inspect();
            System.out.printf(
                    "The log of %s ends with term %d, index %d. Its database has revision %d.%n",
                    settings.name(), survivor.term(), survivor.index(), survivor.revision());
            SurvivorRecovery.LastWrite last = recovery.lastWrite();
            System.out.println("Its last write is of " + last.time() + '.');
            if (NewerBackups.exist(BackupSettings.from(config), last, System.out::println)
                    && !dryRun
                    && !ignoreBackups) {
                throw new IOException("the backups are newer than this node, so nothing was changed. Restore them with"
                        + " troupe restore PLACE --force, or give up their later writes with --ignore-backups");
            }
            if (!dryRun) {
                run(
                        recovery,
                        survivor,
                        settings.directory()
                                .resolveSibling(
                                        "before-recovery-" + Instant.now().getEpochSecond()));
            }
            return survivor;
        });
    }

    private static void run(SurvivorRecovery recovery, SurvivorRecovery.Survivor survivor, Path copies)
            throws IOException, SQLException {
        if (!survivor.answering().isEmpty()) {
            throw new IOException(String.join(" and ", survivor.answering()) + " still answers. A majority goes on by"
                    + " itself when this node starts. Otherwise stop all control nodes, and compare their logs with"
                    + " troupe recover --dry-run");
        }
        SurvivorRecovery.Recovered recovered = recovery.run(copies);
        System.out.printf(
                """
                Recovered up to revision %d, written at %s. Later writes that only %s had are lost.
                The cluster continues from revision %d, and clients list again. The journal and the log as they were are in %s.
                """,
                recovered.revision(),
                recovered.lastWrite(),
                survivor.others().isEmpty() ? "others" : String.join(" and ", survivor.others()),
                recovered.begins(),
                copies);
    }
}
