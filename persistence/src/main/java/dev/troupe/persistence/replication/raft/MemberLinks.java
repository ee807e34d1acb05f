package dev.troupe.persistence.replication.raft;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Requests to other members. Each goes to one address, is not repeated, and fails after its timeout. */
public interface MemberLinks extends AutoCloseable {
    /** Asks a member; it answers from its own state. */
    CompletableFuture<byte[]> ask(String address, String group, byte[] question, Duration timeout);

    /** Sends a command to the leader; completes when it is committed. */
    CompletableFuture<?> append(String address, String group, byte[] entry, Duration timeout);

    /** The group of the member at an address. Blocks. */
    String groupAt(String address) throws IOException;

    @Override
    void close();
}
