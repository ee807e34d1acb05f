package dev.troupe.persistence.replication.state;

import dev.troupe.api.Json;
import dev.troupe.persistence.database.Database;
import dev.troupe.persistence.database.Migrations;
import dev.troupe.persistence.database.Sql;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Optional;

/**
 * The last entry of the log that has changed a database, and the state after it: a row of {@code troupe_log_position}.
 *
 * @param index the index of an entry of the log, or -1 before the first entry
 */
public record LogPosition(long term, long index, GroupState state) {
    static final String INSERT = "INSERT INTO troupe_log_position (log_index, term, state) VALUES (?, ?, ?)";

    /** Reads the position, or returns empty if the journal in this database is not replicated. */
    public static Optional<LogPosition> read(Connection connection) throws SQLException {
        return Sql.first(
                connection,
                "SELECT term, log_index, state FROM troupe_log_position ORDER BY log_index DESC LIMIT 1",
                row -> new LogPosition(
                        row.getLong(1), row.getLong(2), Json.as(Json.read(row.getString(3)), GroupState.class)));
    }

    /** As {@link #read(Connection)}. */
    public static Optional<LogPosition> read(Database database) throws SQLException {
        try (Connection connection = database.pooled()) {
            return read(connection);
        }
    }

    /** Makes the database that of a member. Versions of Troupe that would write to it directly cannot start any more. */
    public void begin(Database database) throws SQLException {
        try (Connection connection = database.dedicated()) {
            connection.setAutoCommit(false);
            Migrations.finish(connection, state.finished());
            insert(connection);
            connection.commit();
        }
    }

    /** Makes the database that of a single node. */
    public static void clear(Connection connection) throws SQLException {
        Sql.execute(connection, "TRUNCATE troupe_log_position");
    }

    void insert(Connection connection) throws SQLException {
        try (PreparedStatement insert = connection.prepareStatement(INSERT)) {
            bind(insert, 1);
            insert.executeUpdate();
        }
    }

    /** Sets the parameters of {@link #INSERT}, from {@code first} on. */
    void bind(PreparedStatement statement, int first) throws SQLException {
        statement.setLong(first, index);
        statement.setLong(first + 1, term);
        statement.setString(first + 2, Json.toTree(state).toString());
    }
}
