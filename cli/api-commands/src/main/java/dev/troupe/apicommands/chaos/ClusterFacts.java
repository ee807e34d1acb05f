package dev.troupe.apicommands.chaos;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What a scenario is compared with.
 *
 * @param nodes all nodes
 * @param controlNodes those that serve the API
 * @param down nodes that are not Ready
 * @param hasDatabaseHost whether the nodes share a database of the cluster's own
 * @param canDelay whether the kernel can delay packets; only known if a fault needs it
 * @param hasContainers whether pods have real containers
 * @param diskSharedWith a folder of the machine itself on the file system with the cluster's data, if there
 *     is one; only known if a fault needs it
 * @param namespaces all namespaces
 * @param pods for each target without a command, the number of Ready pods that a controller would replace
 */
public record ClusterFacts(
        List<String> nodes,
        List<String> controlNodes,
        Set<String> down,
        boolean hasDatabaseHost,
        boolean canDelay,
        boolean hasContainers,
        Optional<String> diskSharedWith,
        Set<String> namespaces,
        Map<FaultTarget.Pods, Integer> pods) {}
