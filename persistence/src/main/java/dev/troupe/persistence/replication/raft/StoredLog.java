package dev.troupe.persistence.replication.raft;

import dev.troupe.persistence.replication.state.LogPosition;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;

/** A log on its disk. Except for {@link #roles}, its Raft server must not run. */
public interface StoredLog {
    /**
     * An entry of the log.
     *
     * @param command the encoded command, or no bytes for Raft's own entries
     */
    record Stored(long term, long index, byte[] command) {}

    /** Reads all intact entries in order, also those behind damage, and those that are not known to be committed. */
    void read(Consumer<Stored> each) throws IOException;

    /**
     * The damage to the entries, apart from a torn end. Changes nothing.
     *
     * @param applied the position of the database, which the log must continue; negative if a copy is going to replace it
     */
    Optional<String> damage(long applied) throws IOException;

    /**
     * Cuts a torn end off. If there is other {@link #damage}, also to the vote or the roles, it changes nothing and returns that.
     */
    Optional<String> repair(long applied) throws IOException;

    /** The last committed roles, in Ratis' format. */
    byte[] roles() throws IOException;

    /**
     * Fits the log to a copy of another member's database, as Raft does for a snapshot: unless the log contains the copy's
     * position, its entries are either in the copy or were never committed. The term and the vote stay.
     *
     * @param roles the last committed roles of that member, in Ratis' format
     */
    void continueAfter(LogPosition copy, byte[] roles) throws IOException;
}
