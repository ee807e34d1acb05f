package dev.troupe.cli.command;

import dev.troupe.apicommands.CommandRunner;
import dev.troupe.apicommands.history.SecretKeysFile;
import dev.troupe.cli.backup.NodeRestoration;
import dev.troupe.cli.backup.ReturningAccess;
import dev.troupe.nodeprocess.settings.NodeFile;
import dev.troupe.persistence.history.Restoration;
import dev.troupe.protocol.history.PointInTime;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code troupe restore-run CONF FILE}: restores into the database of a stopped node's configuration.
 * {@code restore-run CONF --at TIME --copy FILE} takes this database back to a point in time, and writes a backup before.
 */
@Command(name = "restore-run", hidden = true, description = "Restores a backup into a node's database.")
public final class RestoreRunCommand implements Callable<Integer>, CommandRunner.WritesLog {
    @Parameters(paramLabel = "CONF", index = "0", description = "The node's configuration.")
    private Path configuration = Path.of("node.conf");

    @Parameters(paramLabel = "FILE", index = "1", arity = "0..1", description = "The backup.")
    private Path file = Path.of("troupe.backup");

    @Option(names = "--keys", description = "The keys of the backup's Secrets.")
    private @Nullable Path keys;

    @Option(names = "--force", description = "Replaces the database's content.")
    private boolean force;

    @Option(
            names = {"-y", "--yes"},
            description = ReturningAccess.HELP)
    private boolean yes;

    @Option(names = "--at", description = "Restores the state at this time.")
    private @Nullable String at;

    @Option(names = "--copy", description = "Restores the database's own journal, and first writes a backup of it.")
    private @Nullable Path copy;

    @Override
    public Integer call() throws IOException, SQLException {
        NodeRestoration node = new NodeRestoration(NodeFile.settings(configuration), System.out::println, yes);
        PointInTime moment = at == null ? null : PointInTime.parse(at, Instant.now());
        if (copy != null && moment != null) {
            node.rewind(moment, copy);
            System.out.println("the journal before this is in " + copy + "; troupe restore --force brings it back");
        } else {
            Map<String, byte[]> secretKeys = keys == null ? Map.of() : SecretKeysFile.read(keys);
            node.restore(file, new Restoration.Options(secretKeys, force, moment), null);
        }
        return 0;
    }
}
