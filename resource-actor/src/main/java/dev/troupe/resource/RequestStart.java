package dev.troupe.resource;

import dev.troupe.api.ResourceKey;
import dev.troupe.resource.ObjectCommand.Reply;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ClusterEvent;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.UniqueAddress;

/**
 * The state of the cluster before a write was sent, which tells whether a retry is safe. Only the node that has
 * executed a write remembers its response. If that node is lost, another one would execute the write again, and might
 * for example reject it as a conflict with itself.
 *
 * @param revision the write, if it is stored, has a higher one
 * @param nodeLost whether a node may have been lost since then
 * @param unreadable the objects that this node could not read
 */
record RequestStart(long revision, BooleanSupplier nodeLost, Set<ResourceKey> unreadable) {
    static RequestStart now(Cluster cluster, long revision, Set<ResourceKey> unreadable) {
        ClusterEvent.CurrentClusterState before = cluster.state();
        return new RequestStart(revision, () -> isAnyLost(before, cluster.state()), Set.copyOf(unreadable));
    }

    private static boolean isAnyLost(ClusterEvent.CurrentClusterState before, ClusterEvent.CurrentClusterState now) {
        Set<UniqueAddress> present = new HashSet<>();
        for (Member member : now.getMembers()) {
            if (member.status() != MemberStatus.down() && !now.getUnreachable().contains(member)) {
                present.add(member.uniqueAddress());
            }
        }
        for (Member member : before.getMembers()) {
            if (!present.contains(member.uniqueAddress())) {
                return true;
            }
        }
        return false;
    }

    /** Whether this answer to a read proves that the write was not stored. */
    boolean isUnchanged(Reply read) {
        return read instanceof ObjectCommand.Found(var object) && object.revision() <= revision;
    }
}
