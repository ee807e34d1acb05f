package dev.troupe.persistence.history;

import java.lang.ref.SoftReference;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What was found out last about the names of large collections. The past does not change, so it stays true. Thread-safe. */
final class KnownNames {
    private static final int BYTES_A_NAME = 16;
    private static final int PARTS_OF_HEAP = 20;
    private static final int ANSWERS = 8;

    private final long mostNames = Runtime.getRuntime().maxMemory() / PARTS_OF_HEAP / BYTES_A_NAME;
    private final LinkedHashMap<String, Lifetimes> byPrefix = new LinkedHashMap<>();
    private final LinkedHashMap<Question, SoftReference<Set<String>>> answers = new LinkedHashMap<>();
    private long names;

    private record Question(String prefix, long revision) {}

    /** The names of a collection at exactly this revision: each page of a list, and the watch after it, ask again. */
    synchronized @Nullable Set<String> find(String prefix, long revision) {
        SoftReference<Set<String>> known = answers.get(new Question(prefix, revision));
        return known == null ? null : known.get();
    }

    synchronized void keep(String prefix, long revision, Set<String> found) {
        answers.putLast(new Question(prefix, revision), new SoftReference<>(Collections.unmodifiableSet(found)));
        if (answers.size() > ANSWERS) {
            answers.pollFirstEntry();
        }
    }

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
