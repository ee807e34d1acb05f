package dev.troupe.cli.command;

import dev.troupe.api.Failures;
import dev.troupe.backup.Archive;
import dev.troupe.backup.Download;
import dev.troupe.backup.store.BackupPlace;
import dev.troupe.cli.backup.NodeRestoration;
import dev.troupe.cli.history.SecretKeysFile;
import dev.troupe.cli.join.NodeDirectories;
import dev.troupe.cli.join.Reset;
import dev.troupe.cli.local.LocalCluster;
import dev.troupe.cli.local.LocalRestoration;
import dev.troupe.persistence.history.Restoration;
import dev.troupe.protocol.history.PointInTime;
import dev.troupe.server.settings.NodeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code troupe restore}. */
@Command(
        name = "restore",
        description = {
            "Restores a backup into the database of a stopped local cluster; creates the cluster if there is none. With"
                    + " --at and without a backup, takes the cluster back to a point in time in its own history.",
            "On a control node it does the same to this stopped node; with a FILE only if --this-node is given."
        },
        footer = {
            "",
            "A backup contains the objects and their history, but not the number of nodes or --isolated:"
                    + " repeat these options for a new cluster.",
            RestoreCommand.TIME_HELP
        })
public final class RestoreCommand implements Callable<Integer> {
    static final String TIME_HELP =
            "A TIME is a revision, a timestamp (2026-11-25T15:00:00Z, 2026-11-25) or how long ago (10m, 2h, 7d).";

    private static final String START = "start the node: systemctl start troupe";

    @Mixin
    private DirectoryOption where = new DirectoryOption();

    @Mixin
    private LayoutOptions machine = new LayoutOptions();

    @Parameters(
            paramLabel = "FILE|PLACE",
            arity = "0..1",
            description = "A file that troupe backup wrote, or the folder or bucket with a cluster's own backups.")
    private @Nullable String source;

    @Mixin
    private PlaceOptions place = new PlaceOptions();

    @Option(names = "--this-node", description = "Restores this machine's control node, and no local cluster.")
    private boolean thisNode;

    @Option(names = "--at", paramLabel = "TIME", description = "Restores the cluster as it was at this time.")
    private @Nullable String at;

    @Option(
            names = "--keys",
            paramLabel = "FILE.keys",
            description = "The keys of the backup's Secrets, which a new cluster needs. The default is the file that"
                    + " troupe backup wrote beside the backup.")
    private @Nullable Path keys;

    @Option(names = "--force", description = "Permanently replaces the database's content.")
    private boolean force;

    @Mixin
    private LocalDatabaseOptions database = new LocalDatabaseOptions();

    @Option(
            names = "--runtime",
            defaultValue = "containerd",
            description = "For a new cluster: containerd or simulated.")
    private String runtime = "containerd";

    @Option(names = "--nodes", defaultValue = "1", description = "For a new cluster: the number of nodes.")
    private int nodes;

    @Option(names = "--isolated", description = "For a new cluster: no access to the outside.")
    private boolean isolated;

    @Spec
    private CommandSpec command = CommandSpec.create();

    @Override
    public Integer call() throws IOException, SQLException {
        PointInTime moment = at == null ? null : moment("--at", at);
        if (source == null) {
            if (moment == null) {
                throw new IllegalArgumentException("use troupe restore FILE, or troupe restore --at TIME");
            }
            rewind(moment);
        } else if (BackupPlace.isNamedBy(source)) {
            restorePlace(source, moment);
        } else if (thisNode && meansThisNode()) {
            Map<String, byte[]> secretKeys = SecretKeysFile.find(Path.of(source), keys);
            restoreNode(stoppedNode(), Path.of(source), new Restoration.Options(secretKeys, force, moment));
        } else {
            Path file = Path.of(source).toAbsolutePath();
            restoreLocal(new LocalRestoration.Source(
                    file, SecretKeysFile.locate(file, keys).orElse(null), force, moment));
        }
        return 0;
    }

    /** Options for local clusters never lead to the machine's node. */
    private boolean meansThisNode() {
        boolean local = command.commandLine().getParseResult().matchedOptions().stream()
                .anyMatch(option -> option.longestName().matches("--(dir|runtime|nodes|isolated|database.*)"));
        if (thisNode && local) {
            throw new IllegalArgumentException("--this-node cannot be used with the options for a local cluster");
        }
        return thisNode
                || (!local
                        && !where.directory().hasCluster()
                        && Files.exists(machine.layout().adminConf()));
    }

    private Path newCopy() {
        return machine.layout().data().resolve("before-restore-" + Instant.now().getEpochSecond());
    }

    private static void sayWayBack(Path copy) {
        System.out.println(
                "the journal before this is in " + copy + "; troupe restore --this-node --force brings it back");
    }

    private void restoreNode(NodeRestoration node, Path backup, Restoration.Options options)
            throws IOException, SQLException {
        if (force) {
            Path copy = newCopy();
            try {
                node.save(copy);
                sayWayBack(copy);
            } catch (IOException | SQLException e) {
                System.err.println("warning: cannot save the journal as it is: " + Failures.text(e));
            }
        }
        node.restore(backup, options);
        System.out.println(START);
    }

    private void rewind(PointInTime moment) throws IOException, SQLException {
        if (meansThisNode()) {
            Path copy = newCopy();
            stoppedNode().rewind(moment, copy);
            sayWayBack(copy);
            System.out.println(START);
        } else if (where.directory().hasCluster()) {
            restoreLocal(new LocalRestoration.Source(null, null, false, moment));
        } else {
            throw new IllegalArgumentException("there is no cluster in "
                    + where.directory().root() + " that could be taken back; to create one, name a backup");
        }
    }

    private void restorePlace(String name, @Nullable PointInTime moment) throws IOException, SQLException {
        if (!thisNode
                && !where.isGiven()
                && where.directory().hasCluster()
                && Files.exists(machine.layout().adminConf())) {
            throw new IllegalArgumentException(
                    "this machine is a control node and has a local cluster: choose one with --this-node or --dir");
        }
        NodeRestoration node = meansThisNode() ? stoppedNode() : null;
        try (Archive archive = place.open(name, PlaceOptions.node(where, machine.layout()));
                Download download = new Download(archive, moment)) {
            Download.Journal journal = download.journal(System.err::println);
            if (node == null) {
                Path secretKeys = SecretKeysFile.of(journal.file());
                SecretKeysFile.write(secretKeys, journal.keys());
                restoreLocal(new LocalRestoration.Source(journal.file(), secretKeys, force, moment));
            } else {
                restoreNode(
                        node, journal.file(), new Restoration.Options(journal.keys(), force, moment, journal.known()));
            }
        }
    }

    private NodeRestoration stoppedNode() {
        NodeDirectories layout = machine.layout();
        if (!Files.exists(layout.adminConf())) {
            throw new IllegalArgumentException(
                    "this machine is no control node; troupe init --from-backup makes one from a backup");
        }
        new Reset(layout).requireStopped();
        return new NodeRestoration(NodeFile.settings(layout.nodeConf()), System.out::println);
    }

    private void restoreLocal(LocalRestoration.Source from) {
        boolean made =
                new LocalCluster(where.directory(), System.err::println).state().isEmpty();
        LocalCluster.Spec spec = new LocalCluster.Spec(nodes, database.url("embedded"), runtime, isolated);
        System.out.print(new LocalRestoration(where.directory()).restore(from, spec));
        if (made) {
            System.err.println("created a cluster with " + spec.options()
                    + "; a backup does not contain these options. To change them, run troupe down --purge, and"
                    + " restore again with others");
        }
    }

    /** Parses an option's value now, since "10m" would mean another moment later. */
    static PointInTime moment(String option, String text) {
        try {
            return PointInTime.parse(text, Instant.now());
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(option + ": " + Failures.text(e), e);
        }
    }
}
