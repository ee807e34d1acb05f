package dev.troupe.persistence.history;

import dev.troupe.persistence.database.Sql;
import dev.troupe.protocol.history.PointInTime;
import java.sql.Connection;
import java.sql.SQLException;

/** Takes a restored journal back to a moment in its history. */
final class RestoredMoment {
    private final Connection connection;

    RestoredMoment(Connection connection) {
        this.connection = connection;
    }

    /**
     * The moment in the journal.
     *
     * @param revision its revision
     * @param deleted the number of later rows, which were deleted
     */
    record Selected(long revision, long deleted) {}

    /**
     * Deletes all later rows.
     *
     * @throws dev.troupe.api.ApiException if the journal does not contain the moment
     */
    Selected select(PointInTime moment, long compacted, long head) throws SQLException {
        TimeIndex index = new TimeIndex(this::number, compacted, head);
        long revision = index.revisionAt(moment);
        index.requireState(revision);
        long rows = Sql.run(connection, "DELETE FROM event_journal WHERE ordering > ?", revision);
        Sql.run(connection, "DELETE FROM troupe_restoration WHERE marker > ?", revision);
        return new Selected(revision, rows);
    }

    private long number(String sql, Object... parameters) throws SQLException {
        return Sql.first(connection, sql, row -> row.getLong(1), parameters).orElse(0L);
    }
}
