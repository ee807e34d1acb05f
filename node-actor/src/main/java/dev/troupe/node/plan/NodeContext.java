package dev.troupe.node.plan;

import dev.troupe.node.plan.config.Confinement;
import dev.troupe.node.plan.config.PodPaths;
import dev.troupe.node.plan.config.Swap;
import dev.troupe.node.plan.node.NodeFeatures;
import dev.troupe.node.port.DnsConfig;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import java.util.Map;

/**
 * The node's properties that its pods need.
 *
 * @param name the Node object's name
 * @param addresses the addresses of the node, the primary one first
 * @param clusterDns servers for ClusterFirst; empty if the cluster has no DNS
 * @param clusterDomain {@code cluster.local}
 * @param hostDns the DNS settings for pods that use those of their node
 * @param hostsFile the node's own /etc/hosts
 * @param cgroupRoot the parent of the pods' control groups, as {@code /troupe/node-1}
 * @param memoryBytes the node's capacity
 * @param swap what containers may use of it
 * @param allocatable what pods may use
 * @param confinement of pods that do not set their own
 * @param features those that not every machine has
 */
public record NodeContext(
        String name,
        List<String> addresses,
        List<String> clusterDns,
        String clusterDomain,
        DnsConfig hostDns,
        String hostsFile,
        String cgroupRoot,
        long memoryBytes,
        Swap swap,
        Map<String, Quantity> allocatable,
        Confinement confinement,
        NodeFeatures features,
        PodPaths paths) {

    /** The same node with other addresses. */
    public NodeContext at(List<String> others) {
        return new NodeContext(
                name,
                others,
                clusterDns,
                clusterDomain,
                hostDns,
                hostsFile,
                cgroupRoot,
                memoryBytes,
                swap,
                allocatable,
                confinement,
                features,
                paths);
    }
}
