package dev.troupe.persistence.history;

import java.lang.ref.SoftReference;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The results of the last long searches for names: each page of a list, and the watch after it, ask again. Thread-safe. */
final class SearchedNames {
    private static final int ANSWERS = 8;

    private final LinkedHashMap<Question, SoftReference<Set<String>>> answers = new LinkedHashMap<>();

    private record Question(String prefix, long revision) {}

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
}
