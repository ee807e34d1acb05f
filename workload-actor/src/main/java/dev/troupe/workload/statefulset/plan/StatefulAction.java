package dev.troupe.workload.statefulset.plan;

import dev.troupe.workload.plan.PodSummary;
import dev.troupe.workload.revision.plan.Revision;

/** One change that a StatefulSet needs. */
public sealed interface StatefulAction {

    /** An orphan that matches the selector and has one of the set's names. */
    record Adopt(PodSummary pod) implements StatefulAction {}

    /** A pod whose labels or name do not belong to the set any more. */
    record Release(PodSummary pod) implements StatefulAction {}

    /** Creates the pod with this ordinal, and before it the claims that it lacks. */
    record Create(int ordinal, Revision revision) implements StatefulAction {}

    /** Deletes the pod. */
    record Delete(PodSummary pod) implements StatefulAction {}

    /** Deletes an outdated pod that is not ready, and for which the set would otherwise wait for ever. */
    record Abandon(PodSummary pod) implements StatefulAction {}

    /** Restores the labels that identify the pod. */
    record Identify(StatefulPod pod) implements StatefulAction {}

    /** Creates the missing claims of a pod that waits for them. */
    record Claim(StatefulPod pod) implements StatefulAction {}

    /** Makes the owners of a claim correspond to the set's retention policy. */
    record Own(ClaimFacts claim, StatefulPod pod) implements StatefulAction {}
}
