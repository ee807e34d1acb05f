package dev.troupe.workload.daemonset.plan;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.select.NodeSelectorTerm;
import dev.troupe.api.select.Taint;
import dev.troupe.api.select.Toleration;
import dev.troupe.api.view.PodSpecView;
import dev.troupe.api.view.PodView;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The conditions of a pod template on nodes.
 *
 * @param nodeName empty for any node
 * @param nodeSelector required labels of the node
 * @param terms required node affinity of which one term must match, null if there is none
 * @param tolerations the template's, and those of all daemon pods
 */
public record Placement(
        String nodeName,
        Map<String, String> nodeSelector,
        @Nullable List<NodeSelectorTerm> terms,
        List<Toleration> tolerations) {

    /** Whether a node gets a pod. */
    public enum Fit {
        RUN,
        /** A taint keeps new pods away, but existing ones may stay. */
        STAY,
        NONE
    }

    public static Placement of(ObjectNode template) {
        PodSpecView spec = PodView.of(template).spec();
        return new Placement(
                spec.nodeName(),
                Map.copyOf(spec.nodeSelector()),
                spec.affinity().requiredNodes(),
                Toleration.of(DaemonTolerations.of(spec)));
    }

    public Fit on(DaemonNodeFields node) {
        boolean selected = (nodeName.isEmpty() || nodeName.equals(node.name()))
                && node.labels().entrySet().containsAll(nodeSelector.entrySet())
                && (terms == null || terms.stream().anyMatch(term -> term.matches(node.name(), node.labels())));
        if (!selected || isRepelled(node, Taint::expels)) {
            return Fit.NONE;
        }
        return isRepelled(node, Taint::forbids) ? Fit.STAY : Fit.RUN;
    }

    private boolean isRepelled(DaemonNodeFields node, Predicate<Taint> strict) {
        return node.taints().stream()
                .filter(strict)
                .anyMatch(taint -> tolerations.stream().noneMatch(toleration -> toleration.tolerates(taint)));
    }
}
