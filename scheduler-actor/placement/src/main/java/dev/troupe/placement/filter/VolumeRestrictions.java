package dev.troupe.placement.filter;

import dev.troupe.api.ResourceKey;
import dev.troupe.placement.ClusterEvent;
import dev.troupe.placement.NodeTable;
import dev.troupe.placement.PodInfo;
import dev.troupe.protocol.volume.binding.Claim;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Only one pod may use a claim with the access mode ReadWriteOncePod. */
public final class VolumeRestrictions implements Filter {
    private static final String ONE_POD = "ReadWriteOncePod";
    private static final List<String> REASONS =
            List.of("node has pod using PersistentVolumeClaim with the same name and ReadWriteOncePod access mode");

    @Override
    public boolean concerns(PodInfo pod, NodeTable nodes) {
        return !pod.claims().isEmpty();
    }

    @Override
    public boolean passes(PodInfo pod, NodeTable nodes, int place) {
        List<ResourceKey> claims = pod.claims();
        for (int i = 0; i < claims.size(); i++) {
            if (nodes.isInUse(claims.get(i))) {
                Claim claim = nodes.volumes().claim(claims.get(i));
                if (claim != null && claim.modes().contains(ONE_POD)) {
                    return false;
                }
            }
        }
        return true;
    }

    @Override
    public List<String> reasons(PodInfo pod, NodeTable nodes, int place) {
        return REASONS;
    }

    @Override
    public boolean couldPass(PodInfo pod, NodeTable nodes, int place) {
        return true;
    }

    @Override
    public Set<ClusterEvent> helpedBy() {
        return EnumSet.of(ClusterEvent.POD_GONE, ClusterEvent.VOLUME);
    }
}
