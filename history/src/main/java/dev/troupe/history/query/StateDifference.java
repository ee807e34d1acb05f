package dev.troupe.history.query;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.history.ClusterHistory;
import dev.troupe.protocol.object.StoredObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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

    private final ClusterHistory history;
    private final BiPredicate<ResourceKey, Long> selected;

    /** @param selected tests an object, and the revision of the state that contains it */
    StateDifference(ClusterHistory history, BiPredicate<ResourceKey, Long> selected) {
        this.history = history;
        this.selected = selected;
    }

    /** A line for each object that differs, sorted by keys. */
    List<ObjectNode> between(long from, long to) {
        Map<ResourceKey, Long> before = new HashMap<>();
        read(from, object -> before.put(object.key(), object.revision()));
        Map<ResourceKey, ObjectNode> lines = new TreeMap<>();
        Map<ResourceKey, StoredObject> changed = new HashMap<>();
        read(to, object -> {
            Long revision = before.remove(object.key());
            if (revision == null) {
                lines.put(object.key(), line("added", object.key()).put("after", object.revision()));
            } else if (revision != object.revision()) {
                changed.put(object.key(), object);
            }
        });
        before.forEach((key, revision) -> lines.put(key, line("removed", key).put("before", revision)));
        if (!changed.isEmpty()) {
            read(from, old -> {
                StoredObject current = changed.get(old.key());
                List<FieldChange> fields = current == null ? List.of() : fields(old, current);
                if (current != null && !fields.isEmpty()) {
                    lines.put(old.key(), changed(old, current, fields));
                }
            });
        }
        return new ArrayList<>(lines.values());
    }

    private void read(long revision, Consumer<StoredObject> each) {
        history.state(revision, object -> {
            if (selected.test(object.key(), revision)) {
                each.accept(object);
            }
        });
    }

    private static List<FieldChange> fields(StoredObject before, StoredObject after) {
        List<FieldChange> fields = FieldChange.between(before.tree(), after.tree());
        return before.key().resource().equals(Resources.SECRETS)
                ? fields.stream()
                        .map(field -> SecretContent.isAt(field.path()) ? field.hidden(HIDDEN) : field)
                        .toList()
                : fields;
    }

    private static ObjectNode changed(StoredObject before, StoredObject after, List<FieldChange> fields) {
        ObjectNode line = line("changed", before.key()).put("before", before.revision());
        line.put("after", after.revision());
        ArrayNode list = line.putArray("fields");
        fields.forEach(field -> list.add(field.json()));
        return line;
    }

    private static ObjectNode line(String change, ResourceKey key) {
        return Json.object()
                .put("change", change)
                .put("resource", key.resource())
                .put("namespace", key.namespace())
                .put("name", key.name());
    }
}
