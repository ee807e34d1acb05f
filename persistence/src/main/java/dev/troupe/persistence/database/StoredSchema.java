package dev.troupe.persistence.database;

import dev.troupe.persistence.PersistenceSettings;
import dev.troupe.protocol.journal.SchemaState;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import org.flywaydb.core.api.MigrationInfo;
import org.jspecify.annotations.Nullable;

/** Reads the version of a database's schema, and finishes its upgrade. */
public final class StoredSchema {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(20);

    private StoredSchema() {}

    /**
     * Reads the state, and changes nothing. Empty if the database is embedded and does not run.
     *
     * @throws SQLException if the database does not answer
     */
    public static Optional<SchemaState> read(PersistenceSettings settings) throws IOException, SQLException {
        try (Database database = open(settings)) {
            return database == null ? Optional.empty() : Optional.of(read(database));
        }
    }

    /**
     * Ends the time in which versions before this one can use the database.
     *
     * @throws SQLException if the database does not answer
     * @throws IOException if it is embedded and does not run
     */
    public static void finishUpgrade(PersistenceSettings settings) throws IOException, SQLException {
        try (Database database = open(settings)) {
            if (database == null) {
                throw new IOException("the node's database does not run");
            }
            Migrations.finish(database.source());
        }
    }

    /** Null if the database is embedded and does not run. */
    private static @Nullable Database open(PersistenceSettings settings) throws IOException {
        Optional<DatabaseAddress> address = settings.isEmbedded()
                ? EmbeddedPostgres.running(settings.embedded().directory())
                : Optional.of(new DatabaseAddress(settings.database(), settings.user(), settings.password()));
        return address.isEmpty() ? null : new Database(address::get, CONNECT_TIMEOUT, 1);
    }

    static SchemaState read(Database database) throws SQLException {
        database.pooled().close(); // fails with the reason if nothing answers
        var migrations = Migrations.of(database.source()).info();
        MigrationInfo current = migrations.current();
        return new SchemaState(
                current == null ? 0 : Integer.parseInt(current.getVersion().getVersion()),
                Migrations.NEWEST,
                Migrations.finished(database.source()),
                Migrations.OLDEST_BESIDE,
                Arrays.stream(migrations.pending())
                        .map(migration -> migration.getVersion() + " " + migration.getDescription())
                        .toList());
    }
}
