package dev.troupe.persistence.database;

import dev.troupe.api.ApiException;
import dev.troupe.protocol.history.SpaceReport;
import java.io.File;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The disk of the embedded database. To delete rows, PostgreSQL first writes as many bytes to its write-ahead log, and it stops if
 * that cannot grow. So on a nearly full disk, frequent checkpoints let it use the same few files of the log again and again.
 */
public final class DatabaseDisk {
    private static final long MIB = 1024 * 1024;
    private static final long MIN_RESERVE = 48 * MIB;
    private static final long MAX_RESERVE = 512 * MIB;
    private static final int RESERVES_IN_DISK = 50;

    /** One file of the write-ahead log, and a little more. */
    private static final long LOG_FILE_BYTES = 20 * MIB;

    private static final long CHECKPOINT_BYTES = 4 * MIB;
    private static final String SINCE_CHECKPOINT =
            "SELECT (pg_current_wal_insert_lsn() - redo_lsn)::bigint FROM pg_control_checkpoint()";
    private static final String UNUSED_LOG_FILES = "SELECT count(*) FROM pg_ls_waldir()"
            + " WHERE length(name) = 24 AND name > pg_walfile_name(pg_current_wal_insert_lsn())";

    private final Database database;
    private final @Nullable File directory;
    private final String node;
    private final long reserveBytes;

    /**
     * @param directory the database's directory; null for an external database, whose disk is unknown
     * @param reserveBytes the free space to keep in reserve; 0 selects a fraction of the disk
     */
    public DatabaseDisk(Database database, @Nullable Path directory, String node, long reserveBytes) {
        this.database = database;
        this.directory = directory == null ? null : directory.toFile();
        this.node = node;
        this.reserveBytes = reserveBytes;
    }

    /** The name of this node. */
    public String node() {
        return node;
    }

    /** The size of the disk; 0 if it is unknown. */
    public long totalBytes() {
        return directory == null ? 0 : directory.getTotalSpace();
    }

    /** Empty if it is unknown. */
    public Optional<SpaceReport.Disk> measure(List<String> slowed, List<String> unreadable) {
        long total = totalBytes();
        long reserve = reserveBytes > 0 ? reserveBytes : Math.clamp(total / RESERVES_IN_DISK, MIN_RESERVE, MAX_RESERVE);
        return directory == null || total == 0
                ? Optional.empty()
                : Optional.of(new SpaceReport.Disk(node, directory.getUsableSpace(), reserve, slowed, unreadable));
    }

    /** The free space on the disk; {@link Long#MAX_VALUE} if the disk is unknown. */
    public long freeBytes() {
        return measure(List.of(), List.of()).map(SpaceReport.Disk::freeBytes).orElse(Long.MAX_VALUE);
    }

    public boolean nearsReserve() {
        return measure(List.of(), List.of())
                .filter(SpaceReport.Disk::nearsReserve)
                .isPresent();
    }

    /** Keeps the write-ahead log from growing if the disk is nearly full. Blocks. */
    public void limitLog() throws SQLException {
        // A checkpoint writes small files, and stops the database if it cannot.
        if (nearsReserve() && freeBytes() >= MIB && number(SINCE_CHECKPOINT) > CHECKPOINT_BYTES) {
            try (Connection connection = database.patient()) {
                Sql.execute(connection, "CHECKPOINT");
            }
        }
    }

    /**
     * Prepares a transaction that deletes or moves a few megabytes.
     *
     * @throws ApiException 507 if it could stop the database
     */
    public void requireRoomForBatch() throws SQLException {
        limitLog();
        long free = freeBytes();
        if (free < LOG_FILE_BYTES && (free < MIB || number(UNUSED_LOG_FILES) == 0)) {
            throw ApiException.insufficientStorage("the database's disk has only "
                    + SpaceReport.mebibytes(free) + " free, and deleting history needs "
                    + SpaceReport.mebibytes(LOG_FILE_BYTES) + ": delete other files on it first");
        }
    }

    private long number(String sql) throws SQLException {
        try (Connection connection = database.pooled()) {
            return Sql.number(connection, sql);
        }
    }
}
