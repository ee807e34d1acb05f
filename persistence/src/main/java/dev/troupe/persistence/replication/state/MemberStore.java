package dev.troupe.persistence.replication.state;

import dev.troupe.persistence.journal.NameEnd;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The tables that an {@link Applier} changes. Each change is one transaction; a crash may lose those after the last flush. */
public interface MemberStore extends AutoCloseable {
    /** The SQLSTATE of a row that does not follow its name's highest one. */
    String UNIQUE_VIOLATION = "23505";

    /** Returns the database's position in the log, or empty if the journal is not replicated. */
    Optional<LogPosition> position() throws SQLException;

    /** The revision of the newest row. */
    long head() throws SQLException;

    /** The revision up to which deletions are forgotten. */
    long forgotten() throws SQLException;

    /** The highest rows of those names of these rows that have any, in a map that the caller may change. */
    Map<String, NameEnd> ends(List<LogRow> rows) throws SQLException;

    /** Called once, before the first change. */
    void prepare() throws SQLException;

    /** Adds all rows with the revisions after {@code head}, or none and fails with {@link #UNIQUE_VIOLATION}. */
    void append(long head, List<LogRow> rows, LogPosition reached) throws SQLException;

    /** Stores the effect of a command that adds no rows. */
    void change(LogCommand command, LogPosition reached) throws SQLException;

    /** Returns when the position with this index is on disk. The earlier ones since {@code from} are deleted. */
    void flush(long from, long index) throws SQLException;

    /** @throws SQLException if the database has restarted or hangs */
    void requireConnection() throws SQLException;

    @Override
    void close() throws SQLException;
}
