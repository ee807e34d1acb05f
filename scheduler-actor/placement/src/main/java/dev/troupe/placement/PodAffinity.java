package dev.troupe.placement;

import dev.troupe.api.view.AffinityView;
import dev.troupe.api.view.PodAffinityView;
import java.util.List;

/**
 * A pod's affinity and anti-affinity to other pods.
 *
 * @param near required affinity terms
 * @param far required anti-affinity terms
 * @param ratherNear preferred affinity terms
 * @param ratherFar preferred anti-affinity terms
 */
public record PodAffinity(
        List<PodAffinityTerm> near,
        List<PodAffinityTerm> far,
        List<PodAffinityTerm> ratherNear,
        List<PodAffinityTerm> ratherFar) {
    private static final PodAffinity NONE = new PodAffinity(List.of(), List.of(), List.of(), List.of());

    static PodAffinity of(AffinityView affinity, String namespace) {
        PodAffinityView near = affinity.podAffinity();
        PodAffinityView far = affinity.podAntiAffinity();
        if (!near.exists() && !far.exists()) {
            return NONE;
        }
        return new PodAffinity(
                PodAffinityTerm.listOf(near.required(), namespace),
                PodAffinityTerm.listOf(far.required(), namespace),
                PodAffinityTerm.listOf(near.preferred(), namespace),
                PodAffinityTerm.listOf(far.preferred(), namespace));
    }

    public boolean requiresNothing() {
        return near.isEmpty() && far.isEmpty();
    }

    public boolean prefersNothing() {
        return ratherNear.isEmpty() && ratherFar.isEmpty();
    }

    /** Whether the running pod affects the scores of nodes for other pods. */
    boolean affectsScores() {
        return !near.isEmpty() || !prefersNothing();
    }
}
