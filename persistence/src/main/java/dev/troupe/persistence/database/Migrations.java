package dev.troupe.persistence.database;

import dev.troupe.persistence.journal.StartProgress;
import dev.troupe.protocol.node.ClusterVersion;
import dev.troupe.protocol.node.OldestRelease;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;

/**
 * Migrates the schema to this version of Troupe. Several nodes may do so at once; Flyway's lock serializes them.
 *
 * <p>During an upgrade, nodes of the version before use the same database, and administrators may go back to it until they
 * finish the upgrade. So a migration keeps everything that the version before uses. What becomes superfluous is removed by a
 * later version, whose {@link #OLDEST_BESIDE} excludes those that use it.
 */
public final class Migrations {
    /** The version of the newest file under {@code migrations/}; a test compares. */
    static final int NEWEST = 10;

    /** Versions of Troupe that do not know this schema would write to a member's database directly. */
    public static final int REPLICATED = 9;

    /** Versions of Troupe that do not know this schema cannot create objects once deleted names are forgotten. */
    public static final int FORGETS = 10;

    /** Versions of Troupe that know this schema can run beside this one. */
    static final int OLDEST_BESIDE = 6;

    /** By schema, the oldest cluster version that can be a member with it. A version with a new command of the log adds a schema. */
    private static final NavigableMap<Integer, Integer> MEMBER_VERSIONS =
            new TreeMap<>(Map.of(0, OldestRelease.CLUSTER_VERSION.number()));

    private Migrations() {}

    /**
     * Runs the missing migrations.
     *
     * @param patient provides connections to the same database for long operations
     * @throws SQLException if the database does not answer, or if an upgrade to a newer version is finished
     */
    public static void run(DataSource database, DataSource patient) throws SQLException {
        if (!isCurrent(database)) { // saves one second of Flyway's start-up if there is nothing to do
            try (StartProgress progress = StartProgress.of("migrating the database schema")) {
                assert progress != null;
                of(patient).migrate();
            }
        }
        int finished = finished(database);
        if (finished > NEWEST) {
            throw new SQLException("the upgrade of this cluster to a newer version of Troupe is finished (schema "
                    + finished + ", this version knows " + NEWEST + "): install the newer version again");
        }
    }

    /** The newest schema whose upgrade is finished; 0 if there is none. */
    public static int finished(DataSource database) throws SQLException {
        return number(
                database,
                "SELECT to_regclass('finished_upgrade') IS NOT NULL",
                "SELECT COALESCE(max(schema_version), 0) FROM finished_upgrade");
    }

    /** The newest schema of a database. */
    public static int stored(DataSource database) throws SQLException {
        return number(
                database,
                "SELECT to_regclass('troupe_schema_history') IS NOT NULL",
                "SELECT max(version::int) FROM troupe_schema_history WHERE success");
    }

    /** Prevents versions that do not know this schema from starting. */
    static void finish(DataSource database) throws SQLException {
        try (Connection connection = database.getConnection()) {
            finish(connection, NEWEST);
        }
    }

    /** Prevents versions that do not know a schema from starting. */
    public static void finish(Connection connection, int schema) throws SQLException {
        Sql.execute(
                connection,
                "INSERT INTO finished_upgrade (schema_version) VALUES (" + schema + ") ON CONFLICT DO NOTHING");
    }

    /** All migrations for a database. */
    static Flyway of(DataSource database) {
        return Flyway.configure(Migrations.class.getClassLoader())
                .dataSource(database)
                .locations("classpath:dev/troupe/persistence/migrations")
                .table("troupe_schema_history")
                .load();
    }

    private static boolean isCurrent(DataSource database) throws SQLException {
        return number(
                        database,
                        "SELECT to_regclass('troupe_schema_history') IS NOT NULL",
                        "SELECT count(*) FROM troupe_schema_history WHERE success AND version = '" + NEWEST + "'")
                > 0;
    }

    /**
     * The result of a query.
     *
     * @param exists another query, which tells whether the table exists; if not, the result is 0
     */
    private static int number(DataSource database, String exists, String query) throws SQLException {
        try (Connection connection = database.getConnection()) {
            return Sql.isTrue(connection, exists)
                    ? Sql.first(connection, query, row -> row.getInt(1)).orElse(0)
                    : 0;
        }
    }

    /**
     * Returns the version that all members have for good once the upgrade to this schema is finished. Members with an older schema
     * cannot start then. Releases before the {@link OldestRelease} have the same schemas, but no current member starts beside them.
     */
    public static ClusterVersion guaranteedBy(int finishedSchema) {
        return new ClusterVersion(Objects.requireNonNull(MEMBER_VERSIONS.floorEntry(finishedSchema))
                .getValue());
    }
}
