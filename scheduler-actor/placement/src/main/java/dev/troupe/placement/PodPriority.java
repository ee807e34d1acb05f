package dev.troupe.placement;

import dev.troupe.api.view.PodView;

/**
 * How important a pod is, compared to others.
 *
 * @param value {@code spec.priority}
 * @param preempts whether pods with a lower priority may be deleted for it
 * @param nominatedNode the node on which others are deleted for it; empty for none
 * @param created when it was created; of two pods with the same priority, the older one is more important
 */
public record PodPriority(int value, boolean preempts, String nominatedNode, String created) {

    static PodPriority of(PodView pod) {
        return new PodPriority(
                pod.spec().priority(),
                !pod.spec().preemptionPolicy().equals("Never"),
                pod.status().nominatedNodeName(),
                pod.metadata().creationTimestampText());
    }
}
