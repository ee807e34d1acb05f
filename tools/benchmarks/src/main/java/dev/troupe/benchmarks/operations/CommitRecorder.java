package dev.troupe.benchmarks.operations;

import dev.troupe.api.Failures;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.copy.PGCopyOutputStream;

/** The client of the database. It remembers its acknowledged commits, to look for them later. */
final class CommitRecorder {
    static final String ADDRESS = "192.168.133.210";

    private static final String URL = "jdbc:postgresql://" + ADDRESS
            + "/postgres?user=postgres&sslmode=disable&connectTimeout=2&tcpKeepAlive=true";

    /** Four rows fill a page. */
    private static final double ROWS_PER_GB = 1e9 / 2048;

    private static final int CONTENT_BYTES = 1984;

    private final long rows;
    private final Set<Long> acknowledged = ConcurrentHashMap.newKeySet();
    private final AtomicLong longestNanos = new AtomicLong();
    private @Nullable Connection connection;

    /** Fills the database, unless an earlier run has done so. */
    CommitRecorder(double gigabytes) throws IOException, SQLException {
        try (Connection filling = DriverManager.getConnection(URL);
                Statement sql = filling.createStatement()) {
            try (ResultSet table = filling.getMetaData().getTables(null, null, "items", null)) {
                if (!table.next()) {
                    // All machines share one disk, on which a flush of gigabytes costs each of them its lease.
                    sql.execute("set backend_flush_after = '2MB'");
                    filling.setAutoCommit(false);
                    sql.execute(
                            "create table commits (id bigint); create table items (id bigint primary key, content bytea)");
                    fill(filling.unwrap(PGConnection.class), Math.round(gigabytes * ROWS_PER_GB));
                    filling.setAutoCommit(true);
                }
            }
            // Otherwise PostgreSQL would do this work during the first steps.
            sql.execute("vacuum analyze");
            sql.execute("checkpoint");
            try (ResultSet count = sql.executeQuery("select max(id) + 1 from items")) {
                count.next();
                rows = count.getLong(1);
            }
        }
    }

    /** In the transaction that creates the table, this writes each page once, and no log. */
    private static void fill(PGConnection filling, long lastId) throws IOException, SQLException {
        byte[] content = new byte[CONTENT_BYTES];
        try (var out = new DataOutputStream(
                new PGCopyOutputStream(filling, "copy items from stdin (format binary, freeze)"))) {
            out.write("PGCOPY\n\377\r\n\0".getBytes(StandardCharsets.ISO_8859_1));
            out.writeLong(0);
            for (long id = 0; id <= lastId; id++) {
                ThreadLocalRandom.current().nextBytes(content);
                out.writeShort(2);
                out.writeInt(Long.BYTES);
                out.writeLong(id);
                out.writeInt(content.length);
                out.write(content);
            }
            out.writeShort(-1);
        }
    }

    /** Of data and log together. */
    static long sizeBytes() throws SQLException {
        try (Connection reading = DriverManager.getConnection(URL);
                Statement sql = reading.createStatement();
                ResultSet size =
                        sql.executeQuery("select pg_database_size('postgres') + sum(size) from pg_ls_waldir()")) {
            size.next();
            return size.getLong(1);
        }
    }

    static boolean isReachable(PrintStream log) {
        try (Connection _ = DriverManager.getConnection(URL)) {
            return true;
        } catch (SQLException e) {
            log.println(Instant.now() + " waiting for the database: " + Failures.text(e));
            return false;
        }
    }

    /** Each commit also rewrites a random row, so that changes are scattered over the volume. */
    void commit() throws SQLException {
        Connection used = connection == null ? DriverManager.getConnection(URL) : connection;
        connection = used;
        long id = ThreadLocalRandom.current().nextLong(Long.MAX_VALUE);
        long began = System.nanoTime();
        try (Statement sql = used.createStatement()) {
            sql.execute("with changed as (update items set content = substr(content, 9) || int8send(id) where id = "
                    + id % rows + ") insert into commits values (" + id + ")");
            longestNanos.accumulateAndGet(System.nanoTime() - began, Math::max);
            acknowledged.add(id);
        } catch (SQLException e) {
            connection = null;
            used.close();
            throw e;
        }
    }

    /** The duration of the slowest acknowledged commit since the last call. */
    long takeLongestMillis() {
        return TimeUnit.NANOSECONDS.toMillis(longestNanos.getAndSet(0));
    }

    /** Counts the acknowledged commits that the database lacks, each only once. */
    int takeLost() throws SQLException {
        Set<Long> missing = new HashSet<>(acknowledged);
        try (Connection reading = DriverManager.getConnection(URL);
                Statement sql = reading.createStatement();
                ResultSet found = sql.executeQuery("select id from commits")) {
            while (found.next()) {
                missing.remove(found.getLong(1));
            }
        }
        acknowledged.removeAll(missing);
        return missing.size();
    }
}
