package dev.troupe.protocol.node;

/**
 * What a node says about its {@link NodeFault}s.
 *
 * @param enabled whether its administrator allows them
 * @param longestMillis how long one may last
 * @param broken whether one has not ended yet
 * @param failure why the last one has not happened; empty if it has
 * @param holdsPodFaults always true; clients without {@link ClusterFeature#AFTER_0_4} refuse the faults of pods if it is missing
 */
public record NodeChaosState(
        boolean enabled, long longestMillis, boolean broken, String failure, boolean holdsPodFaults) {}
