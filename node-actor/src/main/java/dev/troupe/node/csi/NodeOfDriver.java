package dev.troupe.node.csi;

import dev.troupe.node.csi.proto.NodeGetInfoResponse;
import java.util.Map;

/**
 * This node from the view of a CSI driver.
 *
 * @param id the driver's name for the node
 * @param maxVolumes the maximum number of its volumes here; 0 for no limit
 * @param topology labels that tell which volumes the node can reach
 */
public record NodeOfDriver(String id, long maxVolumes, Map<String, String> topology) {
    static NodeOfDriver of(NodeGetInfoResponse info) {
        return new NodeOfDriver(
                info.getNodeId(),
                info.getMaxVolumesPerNode(),
                info.getAccessibleTopology().getSegmentsMap());
    }
}
