package dev.troupe.ingresscontrollers.proxy.plan;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/** Keeps results for as long as each round asks for them. */
final class Recent<K, V> {
    private final Map<K, V> results = new HashMap<>();
    private final Set<K> used = new HashSet<>();

    V get(K key, Function<K, V> compute) {
        used.add(key);
        return results.computeIfAbsent(key, compute);
    }

    void retain(Predicate<K> valid) {
        results.keySet().removeIf(valid.negate());
    }

    /** Ends a round. */
    void forgetUnused() {
        retain(used::contains);
        used.clear();
    }
}
