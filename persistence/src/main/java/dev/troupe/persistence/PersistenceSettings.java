package dev.troupe.persistence;

import com.typesafe.config.Config;
import dev.troupe.persistence.database.Database;
import dev.troupe.persistence.database.DatabaseAddress;
import dev.troupe.persistence.database.DatabaseDisk;
import dev.troupe.persistence.database.EmbeddedSettings;
import dev.troupe.persistence.feed.FeedSettings;
import dev.troupe.persistence.history.HistorySettings;
import dev.troupe.persistence.history.KeptSecrets;
import dev.troupe.persistence.replication.ReplicationSettings;
import dev.troupe.protocol.history.KeepSettings;
import java.time.Duration;

/**
 * Settings of this module, {@code troupe.persistence}; the defaults are in {@code reference.conf}.
 *
 * @param database {@code embedded}, or the JDBC URL of an external PostgreSQL
 * @param user the role for that URL; empty if the URL contains it
 * @param password the password of that role; empty if the URL contains it or the server requires none
 * @param connectTimeout how long one attempt to connect may take, and so how soon a write fails in an outage
 * @param startTimeout how long to wait for the database at the start
 * @param connections the maximum number of concurrent reads
 * @param maxBatchRows the maximum number of rows in a transaction
 * @param secretsKeyFile a private key in PEM that all control nodes have; empty if Secrets are not encrypted
 * @param loadRows the number of rows before the head to load at the start, so that watches can resume after a restart
 * @param keep the section {@code troupe.keep-deleted}
 */
public record PersistenceSettings(
        String database,
        String user,
        String password,
        Duration connectTimeout,
        Duration startTimeout,
        int connections,
        int maxBatchRows,
        int loadRows,
        String secretsKeyFile,
        EmbeddedSettings embedded,
        FeedSettings feed,
        HistorySettings history,
        KeepSettings keep) {
    private static final String EMBEDDED = "embedded";

    public PersistenceSettings {
        if (!database.equals(EMBEDDED) && !database.startsWith("jdbc:postgresql:")) {
            throw new IllegalArgumentException(
                    "troupe.persistence.database must be \"embedded\" or a jdbc:postgresql: URL, not "
                            + DatabaseAddress.withoutOptions(database));
        }
    }

    /** Reads the settings from the root of the configuration. */
    public static PersistenceSettings from(Config root) {
        Config config = root.getConfig("troupe.persistence");
        HistorySettings history = HistorySettings.from(config.getConfig("history"));
        return new PersistenceSettings(
                config.getString("database"),
                config.getString("user"),
                config.getString("password"),
                config.getDuration("connect-timeout"),
                config.getDuration("start-timeout"),
                config.getInt("connections"),
                config.getInt("max-batch-rows"),
                config.getInt("load-rows"),
                config.getString("secrets-key-file"),
                EmbeddedSettings.from(config.getConfig("embedded")),
                FeedSettings.from(config.getConfig("feed")),
                history,
                KeptSecrets.settings(root, history.retention()));
    }

    /** Without the password, for logs. */
    @Override
    public String toString() {
        return "PersistenceSettings[" + DatabaseAddress.withoutOptions(database) + "]";
    }

    /** @param root the whole configuration, for the name of this node */
    DatabaseDisk disk(Database opened, Config root) {
        return new DatabaseDisk(
                opened,
                isEmbedded() ? embedded.directory() : null,
                ReplicationSettings.from(root).name(),
                history.reserveBytes());
    }

    /** Whether Troupe starts the database itself. */
    public boolean isEmbedded() {
        return database.equals(EMBEDDED);
    }
}
