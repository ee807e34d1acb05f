package dev.troupe.history.why;

import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Compares one failing pod with its healthy peers.
 *
 * @param revision the state that is explained
 * @param sources the versions of a ConfigMap or Secret
 * @param creations the revision at which a pod was created; 0 if that is not known
 */
record PodComparison(
        ComparedPod pod,
        List<HealthyPeer> peers,
        long revision,
        Function<ResourceKey, ConfigVersions> sources,
        ToLongFunction<ComparedPod> creations) {
    private static final int MAX_CONTAINERS = 16;
    private static final int MAX_SOURCES = 32;

    long creation(ComparedPod of) {
        return creations.applyAsLong(of);
    }

    List<StartDifference> configuration() {
        return pod.containers()
                .limit(MAX_CONTAINERS)
                .flatMap(container -> ConfigUse.of(pod, container).entrySet().stream()
                        .limit(MAX_SOURCES)
                        .flatMap(use ->
                                new ConfigDifferences(this, container, use.getKey(), use.getValue()).all().stream()))
                .toList();
    }

    /** Another image under the same name. Another name is a change of the template. */
    List<StartDifference> images() {
        List<StartDifference> differences = new ArrayList<>();
        if (pod.isReady() && pod.restarts() < 2) {
            return differences; // the status does not tell which image has crashed
        }
        for (String container : pod.containers().limit(MAX_CONTAINERS).toList()) {
            String image = Json.text(pod.spec(container), "image");
            String id = digest(pod, container);
            List<HealthyPeer> alike = peers.stream()
                    .filter(peer ->
                            Json.text(peer.pod().spec(container), "image").equals(image)
                                    && !digest(peer.pod(), container).isEmpty()
                                    && !id.isEmpty())
                    .toList();
            for (HealthyPeer peer : unlike(alike, other -> digest(other, container)).stream()
                    .limit(1)
                    .toList()) {
                String text = "Pod " + pod.name() + " started with the image " + image + " as " + id + ", while "
                        + peer.nameBeside(pod) + " started with " + digest(peer.pod(), container)
                        + " under the same name.";
                differences.add(StartDifference.ofState("Image", id, text, pod, null));
            }
        }
        return differences;
    }

    private static String digest(ComparedPod pod, String container) {
        String id = pod.imageId(container);
        return id.substring(id.indexOf('@') + 1);
    }

    /** The peers that differ from the pod in something; none if a proven one is like it. */
    List<HealthyPeer> unlike(List<HealthyPeer> among, Function<ComparedPod, String> property) {
        Predicate<HealthyPeer> same = peer -> property.apply(peer.pod()).equals(property.apply(pod));
        return among.stream().anyMatch(same.and(HealthyPeer::proven))
                ? List.of()
                : among.stream().filter(same.negate()).toList();
    }

    /**
     * Any single pod runs somewhere, so the node counts only if three pods agree about it.
     *
     * @param failing all pods of the workload that fail
     * @param healthy all that are healthy
     */
    Optional<StartDifference> node(List<ComparedPod> failing, List<ComparedPod> healthy, Instant now) {
        String node = pod.node();
        Predicate<ComparedPod> here = other -> other.node().equals(node);
        long elsewhere = healthy.stream()
                .filter(other -> other.template().equals(pod.template()))
                .map(ComparedPod::node)
                .distinct()
                .count();
        boolean mayStillStart = !pod.hasCrashed() && pod.readinessChanged().isAfter(now.minus(ComparedPod.SETTLED));
        if (node.isEmpty()
                || mayStillStart
                || elsewhere == 0
                || elsewhere + failing.size() < 3
                || !failing.stream().allMatch(here)
                || Stream.concat(healthy.stream(), peers.stream().map(HealthyPeer::pod))
                        .anyMatch(here)) {
            return Optional.empty();
        }
        String text = "Pod " + pod.name()
                + (failing.size() > 1 ? " and all other failing pods run" : " runs")
                + " on node " + node + ", while the pods of the same template on "
                + (elsewhere == 1 ? "another node" : elsewhere + " other nodes") + " are healthy.";
        ResourceKey key = ResourceKey.clusterScoped(Resources.NODES, node);
        return Optional.of(StartDifference.ofState("Node", node, text, pod, key));
    }
}
