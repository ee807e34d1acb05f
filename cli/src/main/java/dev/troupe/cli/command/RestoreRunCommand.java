package dev.troupe.cli.command;

import com.typesafe.config.Config;
import dev.troupe.cli.history.SecretKeysFile;
import dev.troupe.persistence.PersistenceSettings;
import dev.troupe.persistence.history.Restoration;
import dev.troupe.persistence.replication.ReplicationSettings;
import dev.troupe.persistence.replication.SurvivorRecovery;
import dev.troupe.protocol.history.PointInTime;
import dev.troupe.server.settings.NodeFile;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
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
public final class RestoreRunCommand implements Callable<Integer> {
    @Parameters(paramLabel = "CONF", index = "0", description = "The node's configuration.")
    private Path configuration = Path.of("node.conf");

    @Parameters(paramLabel = "FILE", index = "1", arity = "0..1", description = "The backup.")
    private Path file = Path.of("troupe.backup");

    @Option(names = "--keys", description = "The keys of the backup's Secrets.")
    private @Nullable Path keys;

    @Option(names = "--force", description = "Replaces the database's content.")
    private boolean force;

    @Option(names = "--at", description = "Restores the state at this time.")
    private @Nullable String at;

    @Option(names = "--copy", description = "Restores the database's own journal, and first writes a backup of it.")
    private @Nullable Path copy;

    @Override
    public Integer call() throws IOException, SQLException {
        Config config = NodeFile.settings(configuration);
        PersistenceSettings settings = PersistenceSettings.from(config);
        PointInTime moment = at == null ? null : PointInTime.parse(at, Instant.now());
        List<String> others = SurvivorRecovery.requireOthersStopped(settings, ReplicationSettings.from(config));
        Restoration.Restored restored;
        if (copy != null && moment != null) {
            restored = Restoration.rewind(settings, moment, copy);
        } else {
            Map<String, byte[]> secretKeys = keys == null ? Map.of() : SecretKeysFile.read(keys);
            try (InputStream backup = new BufferedInputStream(Files.newInputStream(file))) {
                restored = Restoration.run(settings, backup, new Restoration.Options(secretKeys, force, moment));
            }
        }
        System.out.println("restored " + restored.rows() + " rows up to revision " + restored.head()
                + "; the cluster continues from revision " + restored.begins());
        if (!restored.erased().isEmpty()) {
            System.out.println("not restored: " + String.join(", ", restored.erased())
                    + ". When a Secret is deleted, its content is removed from history");
        }
        if (!others.isEmpty()) {
            System.out.println("this node is the only control node now. Before " + String.join(" and ", others)
                    + " start again, run troupe reset there, and join them anew");
        }
        if (copy != null) {
            System.out.println("the journal before this is in " + copy + "; troupe restore --force brings it back");
        }
        return 0;
    }
}
