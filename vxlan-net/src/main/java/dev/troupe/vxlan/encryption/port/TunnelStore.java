package dev.troupe.vxlan.encryption.port;

import dev.troupe.vxlan.encryption.plan.KeyStep;
import dev.troupe.vxlan.encryption.plan.Member;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** What a node keeps about its tunnels across a reboot. Blocking. */
public interface TunnelStore {

    /**
     * What lets a node start its tunnels without the control plane.
     *
     * @param learned the endpoints of nodes behind NAT, by name
     */
    record Known(List<Member> members, Map<String, String> learned) {}

    /** Whether there is anything, which means that the host may have a tunnel too. */
    boolean exists();

    /** Without members if nothing was saved. */
    Known known() throws IOException;

    void save(Known known) throws IOException;

    /** Makes the first key if there is none. */
    KeyStep.Keys keys() throws IOException;

    /** The private half of the current key. */
    String privateKey() throws IOException;

    void take(KeyStep step) throws IOException;

    /** Deletes everything. */
    void remove() throws IOException;
}
