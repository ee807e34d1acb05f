package dev.troupe.service.port;

import dev.troupe.service.plan.AddressClaim;
import java.util.function.BiConsumer;

/** Heartbeats between the nodes of one link, several times a second. */
public interface HeartbeatChannel extends AutoCloseable {

    /** Sends a heartbeat to all others on the link; it may be lost. */
    void send(boolean leaving);

    /** Sends a claim in the same way. */
    void send(AddressClaim claim);

    /**
     * @param listener receives the source address of a heartbeat, and whether its node is about to leave
     * @param claims receives the source address of a claim, and the claim
     */
    void listen(BiConsumer<String, Boolean> listener, BiConsumer<String, AddressClaim> claims);

    @Override
    void close();
}
