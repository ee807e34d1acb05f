package dev.troupe.persistence.replication.raft;

import dev.troupe.persistence.replication.plan.Roles;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/** A member's Raft server. It tells a {@link LogListener} what is committed. */
public interface MemberLog extends AutoCloseable {
    void start() throws IOException;

    /** Must be called several times in each election timeout, once the server has started. */
    void followRoles() throws IOException;

    /** The roles in this member's log, committed or not. */
    Roles roles();

    /** The addresses of all members that have a role, by their ids. */
    Map<String, String> addresses();

    /** The index of the entry that names the {@link #roles}. */
    long rolesIndex();

    /** The id of the leader, as far as this member knows; empty during an election. */
    Optional<String> leader();

    /** Whether this member considers itself the leader, and has committed an entry of its term. */
    boolean leads();

    long term();

    /** The index up to which a member must apply the log to have all committed commands. */
    long committed();

    /** The first entry that is not committed; empty if all are. */
    OptionalLong uncommitted();

    /** Ends this member's lead, without a successor. */
    CompletableFuture<Void> stepDown(Duration timeout);

    /** The first entry that waits for the disk; empty if none does. */
    OptionalLong unflushed();

    /** Why this server will not work again without a restart; empty if it does. */
    Optional<String> defect();

    /** Appends a command to the log; completes when it is committed. Fails unless this member leads. */
    CompletableFuture<Void> append(byte[] entry);

    /**
     * Changes the roles, unless they are not {@code before} any more. Fails unless this member leads.
     *
     * @param addresses the addresses of all members, by their ids
     */
    CompletableFuture<Void> assign(Roles before, Roles after, Map<String, String> addresses);

    /** Makes another voter the leader. Fails unless this member leads. */
    CompletableFuture<Void> handOver(String voter, Duration timeout);

    /** Deletes the closed files of the log that end at or before this index. */
    CompletableFuture<Long> purge(long index);

    /**
     * Replaces Raft's connection to a member. After a long outage, TCP and gRPC would wait up to two minutes with their next
     * attempt. Blocks for some seconds.
     */
    void reconnect(String address);

    @Override
    void close() throws IOException;
}
