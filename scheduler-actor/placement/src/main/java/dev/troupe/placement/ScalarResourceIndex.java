package dev.troupe.placement;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Assigns array indices to extended resources. Indices are never removed. */
public final class ScalarResourceIndex {
    private final Map<String, Integer> numbers = new HashMap<>();
    private final List<String> names = new ArrayList<>();

    int number(String name) {
        return numbers.computeIfAbsent(name, missing -> {
            names.add(missing);
            return names.size() - 1;
        });
    }

    public String name(int number) {
        return names.get(number);
    }

    int count() {
        return names.size();
    }
}
