package dev.troupe.placement.score;

import dev.troupe.placement.NodeTable;
import dev.troupe.placement.PodInfo;
import java.util.List;

/** Rates a node for a pod. Scores are stateless. */
public interface Score {
    /** The best score after {@link Scale} has been applied. */
    long MAX = 100;

    /** All scores. */
    List<Score> ALL = List.of(
            new TaintTolerationScore(),
            new NodeAffinityScore(),
            new VolumeBindingScore(),
            new PodTopologySpreadScore(),
            new InterPodAffinityScore(),
            new NodeResourcesFitScore(),
            new NodeResourcesBalancedAllocation(),
            new DynamicResourcesScore());

    /** How raw scores are converted to scores from 0 to {@link #MAX}. */
    enum Scale {
        /** No conversion. */
        AS_IS,
        /** The highest raw score of all nodes becomes {@link #MAX}. */
        HIGHEST_BEST,
        /** The highest raw score of all nodes becomes 0, and 0 becomes {@link #MAX}. */
        LOWEST_BEST,
        /** The lowest raw score of all nodes becomes 0, and the highest {@link #MAX}. */
        RANGE
    }

    /** The name of kube-scheduler's plugin. */
    String name();

    /** The default weight; the same as kube-scheduler's. */
    int defaultWeight();

    Scale scale();

    /** Whether the score applies to the pod. */
    boolean concerns(PodInfo pod, NodeTable nodes);

    /** The score for this cycle; see the filters' method of that name. Called only if the score applies to the pod. */
    default Score prepare(PodInfo pod, NodeTable nodes) {
        return this;
    }

    /** The raw score of the node at this index; negative only with {@link Scale#RANGE}. Allocates nothing. */
    long mark(PodInfo pod, NodeTable nodes, int place);
}
