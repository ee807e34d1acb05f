package dev.troupe.persistence.history;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Instant;
import java.util.OptionalLong;

/** The journal as scheduled backups read it, with all acknowledged writes. Each call blocks. */
public interface BackupSource {
    /** Writes a backup, and returns its newest revision. */
    long writeAll(OutputStream target, Instant now) throws IOException;

    /**
     * Writes the rows after a revision, and returns the newest revision.
     *
     * @return the newest revision, or empty if the journal does not continue from there because it was compacted or is
     *     in another era
     */
    OptionalLong writeChanges(long after, OutputStream target, Instant now) throws IOException;

    /**
     * Whether the journal continues from a revision that it had written by a time. If it has written it later, its database went
     * back in time, and the number stands for another change.
     */
    boolean continuesFrom(long revision, Instant writtenBy) throws IOException;

    /**
     * Reads the beginning of a backup.
     *
     * @param whole true for a full backup, and false for a file of changes
     */
    Origin origin(InputStream backup, boolean whole) throws IOException;

    /** Which journal a backup is of. */
    @FunctionalInterface
    interface Origin {
        /** Whether it is of this journal's era, and has rows that were never this journal's, or that it has lost. */
        boolean isForeign() throws IOException;
    }
}
