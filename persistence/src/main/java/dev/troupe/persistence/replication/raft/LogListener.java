package dev.troupe.persistence.replication.raft;

import dev.troupe.persistence.replication.state.LogPosition;
import java.io.IOException;
import java.io.InputStream;
import java.sql.SQLException;
import java.util.concurrent.CompletionStage;

/** What a member does with its log. */
public interface LogListener {
    /** The last position that the database has on disk. */
    LogPosition flushed();

    /** Applies a committed command; called on one thread, in the log's order. An exception stops the log. */
    void apply(long term, long index, InputStream entry) throws IOException, SQLException;

    /** All entries up to this index are applied, Raft's own too. */
    void reached(long index);

    /** Answers another member; must not block. */
    CompletionStage<byte[]> answer(byte[] question);

    /** Must not block. */
    void leaderChanged();

    /** The leader has purged entries that this member lacks; {@code first} is the oldest one that it has. */
    void fellBehind(long first);

    /** The log cannot be written, or an entry cannot be applied. */
    void failed(String what, Throwable cause);
}
