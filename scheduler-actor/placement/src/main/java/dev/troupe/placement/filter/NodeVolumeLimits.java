package dev.troupe.placement.filter;

import dev.troupe.api.ResourceKey;
import dev.troupe.placement.ClusterEvent;
import dev.troupe.placement.NodeTable;
import dev.troupe.placement.PodInfo;
import dev.troupe.placement.VolumeTable;
import dev.troupe.protocol.volume.binding.Claim;
import dev.troupe.protocol.volume.binding.StorageClass;
import dev.troupe.protocol.volume.binding.Volume;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A CSI driver may limit the number of its volumes on a node, and keep its pods from nodes that lack it. */
public final class NodeVolumeLimits implements Filter {
    private static final List<String> REASONS = List.of("node(s) exceed max volume count");

    /** The pod's volumes by their driver. Claims without a volume count with their own name. */
    private final Map<String, Set<String>> volumes;

    /** Creates a filter without volumes; {@link #prepare} finds those of the pod. */
    public NodeVolumeLimits() {
        this(Map.of());
    }

    private NodeVolumeLimits(Map<String, Set<String>> volumes) {
        this.volumes = volumes;
    }

    @Override
    public boolean concerns(PodInfo pod, NodeTable nodes) {
        return !pod.claims().isEmpty();
    }

    @Override
    public Filter prepare(PodInfo pod, NodeTable nodes) {
        return pod.claims().isEmpty() ? this : new NodeVolumeLimits(volumes(pod, nodes.volumes()));
    }

    private static Map<String, Set<String>> volumes(PodInfo pod, VolumeTable table) {
        Map<String, Set<String>> found = new HashMap<>();
        for (ResourceKey key : pod.claims()) {
            Claim claim = table.claim(key);
            Volume volume = claim == null ? null : table.volume(claim.volumeName());
            StorageClass storageClass = claim == null ? null : table.classOf(claim);
            if (volume != null) {
                found.computeIfAbsent(volume.driver(), _ -> new HashSet<>()).add(volume.name());
            } else if (storageClass != null) {
                found.computeIfAbsent(storageClass.provisioner(), _ -> new HashSet<>())
                        .add(key.toString());
            }
        }
        return found;
    }

    @Override
    public boolean passes(PodInfo pod, NodeTable nodes, int place) {
        if (volumes.isEmpty()) {
            return true;
        }
        for (Map.Entry<String, Set<String>> own : volumes.entrySet()) {
            if (nodes.volumes().drivers().isMissing(nodes.name(place), own.getKey())) {
                return false;
            }
            int limit = nodes.volumes().drivers().maxVolumes(nodes.name(place), own.getKey());
            if (limit < Integer.MAX_VALUE && count(nodes, place, own.getKey(), own.getValue()) > limit) {
                return false;
            }
        }
        return true;
    }

    private static int count(NodeTable nodes, int place, String driver, Set<String> own) {
        Set<String> all = new HashSet<>(own);
        for (PodInfo other : nodes.pods(place)) {
            if (!other.claims().isEmpty()) {
                all.addAll(volumes(other, nodes.volumes()).getOrDefault(driver, Set.of()));
            }
        }
        return all.size();
    }

    @Override
    public List<String> reasons(PodInfo pod, NodeTable nodes, int place) {
        for (String driver : volumes.keySet()) {
            if (nodes.volumes().drivers().isMissing(nodes.name(place), driver)) {
                return List.of(driver + " CSI driver is not installed on the node");
            }
        }
        return REASONS;
    }

    @Override
    public boolean couldPass(PodInfo pod, NodeTable nodes, int place) {
        return true;
    }

    @Override
    public Set<ClusterEvent> helpedBy() {
        return EnumSet.of(ClusterEvent.POD_GONE, ClusterEvent.NODE_ADDED, ClusterEvent.VOLUME);
    }
}
