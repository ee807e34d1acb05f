package dev.troupe.placement;

import java.util.HashMap;
import java.util.Map;

/** The labels of namespaces, for the namespace selectors of pod affinity terms. For one thread. */
public final class Namespaces {
    private final Map<String, Map<String, String>> labels = new HashMap<>();

    public void put(String name, Map<String, String> itsLabels) {
        labels.put(name, itsLabels);
    }

    public void remove(String name) {
        labels.remove(name);
    }

    /** The labels of a namespace; empty for an unknown one. */
    Map<String, String> labels(String name) {
        return labels.getOrDefault(name, Map.of());
    }
}
