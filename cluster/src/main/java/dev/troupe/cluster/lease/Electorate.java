package dev.troupe.cluster.lease;

import org.apache.pekko.cluster.ClusterEvent.CurrentClusterState;
import org.apache.pekko.cluster.Member;

/** Which control nodes vote on the leases of nodes: all that gossip, or the voters of a replicated journal. */
public interface Electorate {
    /** Whether this control node votes. */
    boolean votes();

    /**
     * How many vote, also those that are away.
     *
     * @param controlNodes how many are members of the gossip cluster
     */
    int size(int controlNodes);

    /** Whether the member counts as unreachable, given what gossip says about it. */
    boolean isUnreachable(Member member, CurrentClusterState state);
}
