package dev.troupe.workload.daemonset.plan;

import dev.troupe.api.select.NodeSelectorTerm;
import dev.troupe.api.view.PodView;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.workload.plan.PodSummary;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/**
 * A pod of a DaemonSet.
 *
 * @param target the node to which it is bound, or for which it was created; empty if unknown
 */
public record DaemonPod(PodSummary pod, String target) {
    /** The label with the hash of the pod's revision. */
    public static final String HASH = "controller-revision-hash";
    /** The label with the set's template generation. */
    static final String GENERATION = "pod-template-generation";

    /** Bound pods first, then the oldest. */
    static final Comparator<DaemonPod> OLDEST_FIRST = Comparator.<DaemonPod, Boolean>comparing(
                    each -> each.pod().nodeName().isEmpty())
            .thenComparing(each -> each.pod().createdAt())
            .thenComparing(each -> each.pod().key().name());

    public static DaemonPod of(StoredObject object) {
        PodSummary pod = PodSummary.of(object);
        return new DaemonPod(pod, pod.nodeName().isEmpty() ? wantedNode(object.asPod()) : pod.nodeName());
    }

    private static String wantedNode(PodView pod) {
        for (NodeSelectorTerm term :
                Objects.requireNonNullElse(pod.spec().affinity().requiredNodes(), List.<NodeSelectorTerm>of())) {
            for (NodeSelectorTerm.Condition field : term.names()) {
                if (field.key().equals("metadata.name")
                        && field.operator().equals("In")
                        && field.values().size() == 1) {
                    return field.values().getFirst();
                }
            }
        }
        return "";
    }

    /** Whether it has the current template. The generation counts too, because users may replace revisions. */
    boolean updated(DaemonSetFacts set, String hash) {
        return hash.equals(pod.labels().get(HASH))
                || (!set.templateGeneration().isEmpty()
                        && set.templateGeneration().equals(pod.labels().get(GENERATION)));
    }

    boolean available(DaemonSetFacts set, Instant now) {
        return pod.available(set.minReadySeconds(), now);
    }
}
