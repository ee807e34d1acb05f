package dev.troupe.history.why;

import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.history.JournalRows.Numbered;
import dev.troupe.protocol.journal.ChangeType;
import dev.troupe.protocol.journal.JournalEntry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The latest versions of a ConfigMap or Secret that the caller may see. Each is read when it is first needed. */
final class ConfigVersions {
    private static final int MAX_VERSIONS = 30;

    /** Stands among the keys for the object as a whole. No real key is empty. */
    static final String WHOLE = "";

    /**
     * @param row null for the time before the first creation
     * @param values by key; empty if the object does not exist
     */
    record Version(int age, @Nullable JournalEntry row, Map<String, String> values) {
        boolean exists() {
            return !values.isEmpty();
        }

        boolean agrees(Version other, String key) {
            return Objects.equals(values.get(key), other.values.get(key));
        }
    }

    private final RowSearch rows;
    private final Predicate<JournalEntry> visible;
    private final ResourceKey key;
    private final List<Version> newestFirst = new ArrayList<>();
    private @Nullable Numbered oldest;
    private boolean complete;

    ConfigVersions(RowSearch rows, Predicate<JournalEntry> visible, ResourceKey key) {
        this.rows = rows;
        this.visible = visible;
        this.key = key;
    }

    /** @param age 0 for the present version, 1 for the one before it, and so on */
    Optional<Version> get(int age) {
        while (age >= newestFirst.size() && !complete) {
            readNext();
        }
        return age < newestFirst.size() ? Optional.of(newestFirst.get(age)) : Optional.empty();
    }

    /** The newest version whose row is early enough; empty if that is not known. */
    Optional<Version> newest(Predicate<JournalEntry> early) {
        return Stream.iterate(
                        get(0),
                        Optional::isPresent,
                        version -> get(version.orElseThrow().age() + 1))
                .flatMap(Optional::stream)
                .filter(version -> version.row() == null || early.test(version.row()))
                .findFirst();
    }

    /** As {@link #newest}, but the oldest known version stands for all earlier ones. */
    Optional<Version> newestOrOldest(Predicate<JournalEntry> early) {
        return newest(early).or(() -> newestFirst.reversed().stream().findFirst());
    }

    /** The version that gave a key the value that it has in this one; empty if the one before it is not known. */
    Optional<Version> origin(Version version, String key) {
        return get(version.age() + 1)
                .flatMap(before -> before.agrees(version, key) ? origin(before, key) : Optional.of(version));
    }

    private void readNext() {
        Numbered last = oldest;
        complete = true;
        try {
            Optional<Numbered> next = last == null ? rows.newest(key, Long.MAX_VALUE) : rows.previous(last);
            if (next.isPresent() && visible.test(next.get().entry())) {
                oldest = next.get();
                newestFirst.add(new Version(newestFirst.size(), oldest.entry(), values(oldest.entry())));
                complete = newestFirst.size() == MAX_VERSIONS;
            } else if (last != null && last.entry().type() == ChangeType.CREATED) {
                newestFirst.add(new Version(newestFirst.size(), null, Map.of()));
            }
        } catch (ChainEnd end) {
            // The comparison has read as much as it may, and does without the older versions.
        }
    }

    private static Map<String, String> values(JournalEntry row) {
        if (!row.exists()) {
            return Map.of();
        }
        Map<String, String> values = new HashMap<>();
        for (String field : List.of("data", "binaryData")) {
            row.object().view().path(field).forEachEntry((key, value) -> values.put(key, value.asText()));
        }
        // A Secret's deletion erases its content, which must not look as if it had had no keys.
        boolean erased = values.isEmpty() && row.key().resource().equals(Resources.SECRETS);
        values.put(WHOLE, erased ? row.object().header().uid() : "");
        return values;
    }
}
