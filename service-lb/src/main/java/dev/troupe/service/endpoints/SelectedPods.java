package dev.troupe.service.endpoints;

import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.object.StoredObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Which Services select which pods. Both are indexed by labels, so that a change of one does not scan all of the
 * others. For one thread.
 */
final class SelectedPods {
    private final Map<ResourceKey, Pod> pods = new HashMap<>();
    private final Map<Label, Set<Pod>> podsByLabel = new HashMap<>();
    private final Map<ResourceKey, Selector> selectors = new HashMap<>();
    private final Map<Label, Set<Selector>> selectorsByLabel = new HashMap<>();

    private record Label(String namespace, String key, String value) {
        static List<Label> of(ResourceKey object, Map<String, String> labels) {
            List<Label> all = new ArrayList<>(labels.size());
            labels.forEach((key, value) -> all.add(new Label(object.namespace(), key, value)));
            return all;
        }
    }

    /** @param indexedBy one of its labels is enough, because a selected pod has all */
    private record Selector(ResourceKey service, Map<String, String> labels, Label indexedBy) {
        boolean matches(Pod pod) {
            return pod.labels().entrySet().containsAll(labels.entrySet());
        }
    }

    private static final class Pod {
        private StoredObject object;

        /** Parsed only if a Service selects it. */
        private @Nullable PodEndpoint endpoint;

        Pod(StoredObject object) {
            this.object = object;
        }

        Map<String, String> labels() {
            return object.header().labels();
        }

        PodEndpoint endpoint() {
            if (endpoint == null) {
                endpoint = PodEndpoint.of(object.asPod());
            }
            return endpoint;
        }
    }

    /** @param labels not empty */
    void putService(ResourceKey service, Map<String, String> labels) {
        removeService(service);
        Label rarest = Label.of(service, labels).stream()
                .min(Comparator.comparingInt(
                        label -> selectorsByLabel.getOrDefault(label, Set.of()).size()))
                .orElseThrow();
        Selector selector = new Selector(service, labels, rarest);
        selectors.put(service, selector);
        selectorsByLabel.computeIfAbsent(rarest, first -> new HashSet<>()).add(selector);
    }

    boolean hasService(ResourceKey service) {
        return selectors.containsKey(service);
    }

    void removeService(ResourceKey service) {
        Selector selector = selectors.remove(service);
        if (selector != null) {
            remove(selectorsByLabel, selector.indexedBy(), selector);
        }
    }

    /** @param affected receives the Services whose endpoints may differ now */
    void putPod(StoredObject object, Consumer<ResourceKey> affected) {
        Pod pod = pods.get(object.key());
        PodEndpoint before = PodEndpoint.NONE;
        if (pod != null && pod.labels().equals(object.header().labels())) {
            before = pod.endpoint;
            pod.object = object;
            pod.endpoint = null;
        } else {
            removePod(object.key(), affected);
            pod = new Pod(object);
            pods.put(object.key(), pod);
            for (Label label : Label.of(object.key(), pod.labels())) {
                podsByLabel
                        .computeIfAbsent(label, first -> HashSet.newHashSet(1))
                        .add(pod);
            }
        }
        List<ResourceKey> services = servicesOf(pod);
        if (!services.isEmpty() && !pod.endpoint().equals(before)) {
            services.forEach(affected);
        }
    }

    /** @param affected receives the Services whose endpoints may differ now */
    void removePod(ResourceKey key, Consumer<ResourceKey> affected) {
        Pod pod = pods.remove(key);
        if (pod == null) {
            return;
        }
        for (Label label : Label.of(key, pod.labels())) {
            remove(podsByLabel, label, pod);
        }
        if (!PodEndpoint.NONE.equals(pod.endpoint)) {
            servicesOf(pod).forEach(affected);
        }
    }

    private List<ResourceKey> servicesOf(Pod pod) {
        List<ResourceKey> services = new ArrayList<>();
        for (Label label : Label.of(pod.object.key(), pod.labels())) {
            for (Selector selector : selectorsByLabel.getOrDefault(label, Set.of())) {
                if (selector.matches(pod)) {
                    services.add(selector.service());
                }
            }
        }
        return services;
    }

    /** The pods of a Service, in no order. */
    List<PodEndpoint> of(ResourceKey service) {
        Selector selector = selectors.get(service);
        if (selector == null) {
            return List.of();
        }
        Set<Pod> fewest = Label.of(service, selector.labels()).stream()
                .map(label -> podsByLabel.getOrDefault(label, Set.of()))
                .min(Comparator.comparingInt(Set::size))
                .orElseThrow();
        boolean allMatch = selector.labels().size() == 1;
        List<PodEndpoint> selected = new ArrayList<>();
        for (Pod pod : fewest) {
            if (allMatch || selector.matches(pod)) {
                selected.add(pod.endpoint());
            }
        }
        return selected;
    }

    private static <T> void remove(Map<Label, Set<T>> index, Label label, T entry) {
        index.computeIfPresent(label, (same, all) -> all.remove(entry) && all.isEmpty() ? null : all);
    }
}
