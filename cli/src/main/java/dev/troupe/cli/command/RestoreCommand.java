package dev.troupe.cli.command;

import dev.troupe.api.Failures;
import dev.troupe.cli.history.SecretKeysFile;
import dev.troupe.cli.local.LocalCluster;
import dev.troupe.cli.local.LocalRestoration;
import dev.troupe.protocol.history.PointInTime;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code troupe restore}. */
@Command(
        name = "restore",
        description = "Restores a backup into the database of a stopped local cluster; creates the cluster if there is"
                + " none. With --at and without a file, takes the cluster back to a point in time in its own history. Start it"
                + " with troupe up.",
        footer = {
            "",
            "A backup contains the objects and their history, but not the number of nodes or --isolated:"
                    + " repeat these options for a new cluster.",
            RestoreCommand.TIME_HELP
        })
public final class RestoreCommand implements Callable<Integer> {
    static final String TIME_HELP =
            "A TIME is a revision, a timestamp (2026-11-25T15:00:00Z, 2026-11-25) or how long ago (10m, 2h, 7d).";

    @Mixin
    private DirectoryOption where = new DirectoryOption();

    @Parameters(paramLabel = "FILE", arity = "0..1", description = "A file that troupe backup wrote.")
    private @Nullable Path file;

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

    @Override
    public Integer call() {
        PointInTime moment = at == null ? null : moment("--at", at);
        boolean made =
                new LocalCluster(where.directory(), System.err::println).state().isEmpty();
        if (file == null && moment == null) {
            throw new IllegalArgumentException("use troupe restore FILE, or troupe restore --at TIME");
        }
        if (file == null && made) {
            throw new IllegalArgumentException("there is no cluster in "
                    + where.directory().root() + " that could be taken back; to create one, name a backup");
        }
        LocalCluster.Spec spec = new LocalCluster.Spec(nodes, database.url("embedded"), runtime, isolated);
        LocalRestoration.Source source = file == null
                ? new LocalRestoration.Source(null, null, false, moment)
                : backup(file.toAbsolutePath(), moment);
        System.out.print(new LocalRestoration(where.directory()).restore(source, spec));
        if (made) {
            System.err.println("created a cluster with " + spec.options()
                    + "; a backup does not contain these options. To change them, run troupe down --purge, and"
                    + " restore again with others");
        }
        return 0;
    }

    private LocalRestoration.Source backup(Path backup, @Nullable PointInTime moment) {
        if (!Files.isReadable(backup)) {
            throw new IllegalArgumentException("cannot read " + backup);
        }
        Path beside = SecretKeysFile.of(backup);
        Path secretKeys = keys != null ? keys.toAbsolutePath() : Files.exists(beside) ? beside : null;
        if (secretKeys != null && !Files.isReadable(secretKeys)) {
            throw new IllegalArgumentException("cannot read " + secretKeys);
        }
        return new LocalRestoration.Source(backup, secretKeys, force, moment);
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
