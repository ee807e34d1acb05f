package dev.troupe.persistence.history;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The {@link Lifetimes} of the large collections that were read last. The past does not change, so they stay true. Thread-safe. */
final class KnownLifetimes {
    private static final int BYTES_A_NAME = 16;
    private static final int PARTS_OF_HEAP = 20;

    private final long mostNames = Runtime.getRuntime().maxMemory() / PARTS_OF_HEAP / BYTES_A_NAME;
    private final LinkedHashMap<String, Lifetimes> byPrefix = new LinkedHashMap<>();
    private long names;

    /** How many names it can hold. */
    long mostNames() {
        return mostNames;
    }

    synchronized @Nullable Lifetimes find(String prefix) {
        Lifetimes known = byPrefix.get(prefix);
        if (known != null) {
            byPrefix.putLast(prefix, known);
        }
        return known;
    }

    synchronized void keep(String prefix, Lifetimes lifetimes) {
        Lifetimes former = byPrefix.putLast(prefix, lifetimes);
        names += lifetimes.size() - (former == null ? 0 : former.size());
        while (names > mostNames) {
            Map.Entry<String, Lifetimes> oldest = byPrefix.pollFirstEntry();
            names -= oldest.getValue().size();
        }
    }
}
