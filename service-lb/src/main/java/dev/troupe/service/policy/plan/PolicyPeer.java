package dev.troupe.service.policy.plan;

import dev.troupe.api.IpNetwork;
import java.util.List;

/** The peers that a rule allows. */
sealed interface PolicyPeer {
    /** Pods of the cluster. */
    record Pods(PeerSelector selector) implements PolicyPeer {}

    /**
     * Addresses of one family.
     *
     * @param except excluded parts of the network
     */
    record Block(IpNetwork network, List<IpNetwork> except) implements PolicyPeer {
        public Block {
            except = List.copyOf(except);
        }
    }
}
