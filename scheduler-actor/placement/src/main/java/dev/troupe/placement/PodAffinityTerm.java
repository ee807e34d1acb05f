package dev.troupe.placement;

import dev.troupe.api.WorkLimit;
import dev.troupe.api.select.LabelSelector;
import dev.troupe.api.view.PodAffinityTermView;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An affinity or anti-affinity term: the pods with which another pod should or should not share a topology domain.
 *
 * @param topologyKey the node label whose value defines the topology domain
 * @param selector selects pods by their labels; null for none
 * @param namespaces the namespaces of the pods
 * @param namespaceSelector selects further namespaces by their labels; null for none
 * @param weight from 1 to 100 for a preference, 0 for a requirement
 */
public record PodAffinityTerm(
        String topologyKey,
        @Nullable LabelSelector selector,
        Set<String> namespaces,
        @Nullable LabelSelector namespaceSelector,
        int weight) {

    static List<PodAffinityTerm> listOf(List<PodAffinityTermView> terms, String ownNamespace) {
        return terms.stream().map(term -> of(term, ownNamespace)).toList();
    }

    private static PodAffinityTerm of(PodAffinityTermView term, String ownNamespace) {
        Set<String> namespaces = new HashSet<>(term.namespaces());
        LabelSelector namespaceSelector = term.namespaceSelector();
        if (namespaces.isEmpty() && namespaceSelector == null) {
            namespaces.add(ownNamespace);
        }
        return new PodAffinityTerm(
                term.topologyKey(), term.labelSelector(), Set.copyOf(namespaces), namespaceSelector, term.weight());
    }

    /** Whether a pod matches the term. */
    public boolean matches(PodInfo pod, Namespaces known) {
        WorkLimit.spend(1);
        return selector != null
                && selector.matches(pod.object().header().labels())
                && isIn(pod.key().namespace(), known);
    }

    private boolean isIn(String namespace, Namespaces known) {
        return namespaces.contains(namespace)
                || (namespaceSelector != null && namespaceSelector.matches(known.labels(namespace)));
    }
}
