package dev.troupe.history.query;

import static dev.troupe.protocol.history.ObjectDifference.ADDED;
import static dev.troupe.protocol.history.ObjectDifference.CHANGED;
import static dev.troupe.protocol.history.ObjectDifference.REMOVED;

import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.history.ClusterHistory;
import dev.troupe.protocol.history.FieldChange;
import dev.troupe.protocol.history.KeyFilter;
import dev.troupe.protocol.history.ObjectDifference;
import dev.troupe.protocol.object.StoredObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Consumer;

/**
 * Compares the cluster's states at two revisions. Only the objects that differ are kept in memory: equal revisions mean
 * equal objects, so the first state is read once for its revisions, and again for the objects that changed.
 */
final class StateDifference {
    /** Replaces the values of a Secret. */
    private static final String HIDDEN = "(hidden)";

    /** To list the names of so many changes takes less time than to load the objects of a small cluster. */
    private static final long FEW_CHANGES = 10_000;

    private final ClusterHistory history;
    private final KeyFilter selected;
    private final BiPredicate<ResourceKey, Long> visible;

    /** @param visible tests an object, and the revision of the state that contains it */
    StateDifference(ClusterHistory history, KeyFilter selected, BiPredicate<ResourceKey, Long> visible) {
        this.history = history;
        this.selected = selected;
        this.visible = visible;
    }

    /** A line for each object that differs, sorted by keys. */
    List<ObjectDifference> between(long from, long to) {
        KeyFilter candidates = candidates(Math.min(from, to), Math.max(from, to));
        Map<ResourceKey, Long> before = new HashMap<>();
        read(from, candidates, object -> before.put(object.key(), object.revision()));
        Map<ResourceKey, ObjectDifference> lines = new TreeMap<>();
        Map<ResourceKey, StoredObject> changed = new HashMap<>();
        read(to, candidates, object -> {
            Long revision = before.remove(object.key());
            if (revision == null) {
                lines.put(object.key(), ObjectDifference.of(ADDED, object.key(), null, object.revision(), List.of()));
            } else if (revision != object.revision()) {
                changed.put(object.key(), object);
            }
        });
        before.forEach((key, revision) -> lines.put(key, ObjectDifference.of(REMOVED, key, revision, null, List.of())));
        if (!changed.isEmpty()) {
            read(from, selected.and(changed::containsKey), old -> {
                StoredObject current = changed.get(old.key());
                List<FieldChange> fields = current == null ? List.of() : fields(old, current);
                if (current != null && !fields.isEmpty()) {
                    lines.put(
                            old.key(),
                            ObjectDifference.of(CHANGED, old.key(), old.revision(), current.revision(), fields));
                }
            });
        }
        return new ArrayList<>(lines.values());
    }

    /** The objects that may differ. In a short period, those are the few that were written. */
    private KeyFilter candidates(long after, long upTo) {
        if (upTo - after > FEW_CHANGES) {
            return selected;
        }
        Set<ResourceKey> written = new HashSet<>();
        history.listStory(after, upTo, selected, event -> written.add(event.key()));
        return selected.and(written::contains);
    }

    private void read(long revision, KeyFilter keys, Consumer<StoredObject> each) {
        history.selectedState(revision, keys.and(key -> visible.test(key, revision)), each);
    }

    private static List<FieldChange> fields(StoredObject before, StoredObject after) {
        List<FieldChange> fields = FieldChange.between(before.tree(), after.tree());
        return before.key().resource().equals(Resources.SECRETS)
                ? fields.stream()
                        .map(field -> SecretContent.isAt(field.path()) ? field.hidden(HIDDEN) : field)
                        .toList()
                : fields;
    }
}
