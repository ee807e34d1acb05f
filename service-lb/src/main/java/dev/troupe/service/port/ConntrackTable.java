package dev.troupe.service.port;

import dev.troupe.service.plan.UdpConntrackEntry;
import java.io.IOException;
import java.util.Set;

/** The kernel's connection tracking in the network namespace of this node. */
@FunctionalInterface
public interface ConntrackTable {

    /**
     * Deletes the entries of a flow; the next packet of each connection gets another backend. Blocking.
     *
     * @throws IOException if the host refuses
     */
    void forget(UdpConntrackEntry flow) throws IOException;

    /** The UDP flows whose destination is translated. Blocking. */
    default Set<UdpConntrackEntry> translated() throws IOException {
        return Set.of();
    }
}
