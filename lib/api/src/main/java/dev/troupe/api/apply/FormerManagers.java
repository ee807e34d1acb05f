package dev.troupe.api.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Gives the fields that an undo has written back to their former managers. If they stayed with the undo, the next server-side
 * apply would have conflicts, and would not remove a field that its file no longer has.
 */
public final class FormerManagers {
    /** The field manager of an undo's writes. */
    public static final String MANAGER = "troupe-undo";

    private static final String ITSELF = ".";

    private FormerManagers() {}

    /** Whether an undo still manages fields of an object. */
    public static boolean hasBorrowed(JsonNode object) {
        return entries(object).valueStream().anyMatch(FormerManagers::isUndo);
    }

    /** Whether somebody other than the scheduler has written a field of the spec. */
    public static boolean isDeclared(JsonNode object, String field) {
        return entries(object)
                .valueStream()
                .anyMatch(entry -> !entry.has("subresource")
                        && !Json.text(entry, "manager").equals("scheduler")
                        && entry.path("fieldsV1").path("f:spec").has("f:" + field));
    }

    /**
     * The new {@code metadata.managedFields}.
     *
     * @param formers earlier versions; the first that has a manager for a field decides
     */
    public static ArrayNode returned(JsonNode object, List<JsonNode> formers) {
        Set<List<String>> borrowed = new LinkedHashSet<>();
        Map<String, ObjectNode> entries = new LinkedHashMap<>();
        for (JsonNode entry : entries(object)) {
            if (isUndo(entry)) {
                borrowed.addAll(fields(entry));
            } else {
                entries.put(identity(entry), entry.deepCopy());
            }
        }
        for (JsonNode former : formers) {
            Set<List<String>> returned = new HashSet<>();
            for (JsonNode entry : entries(former)) {
                Set<List<String>> own = isUndo(entry) ? new HashSet<>() : fields(entry);
                own.retainAll(borrowed);
                if (!own.isEmpty()) {
                    returned.addAll(own);
                    ObjectNode present = entries.get(identity(entry));
                    if (present != null) {
                        own.addAll(fields(present));
                    }
                    ObjectNode next = present == null ? entry.deepCopy() : present;
                    entries.put(identity(entry), next.set("fieldsV1", tree(own)));
                }
            }
            borrowed.removeAll(returned);
        }
        // A list with an empty entry is the documented way to remove all managers.
        return entries.isEmpty()
                ? Json.array().add(Json.object())
                : Json.array().addAll(entries.values());
    }

    private static JsonNode entries(JsonNode object) {
        return object.at("/metadata/managedFields");
    }

    private static boolean isUndo(JsonNode entry) {
        return Json.text(entry, "manager").equals(MANAGER);
    }

    private static String identity(JsonNode entry) {
        boolean apply = Json.text(entry, "operation").equals("Apply");
        return String.join(
                "\n",
                Json.text(entry, "manager"),
                apply ? "" : Json.text(entry, "apiVersion"),
                Json.text(entry, "subresource"));
    }

    private static Set<List<String>> fields(JsonNode entry) {
        Set<List<String>> fields = new LinkedHashSet<>();
        collect(List.of(), entry.path("fieldsV1"), fields);
        return fields;
    }

    private static void collect(List<String> path, JsonNode node, Set<List<String>> into) {
        if (!path.isEmpty() && (node.isEmpty() || node.has(ITSELF))) {
            into.add(path);
        }
        node.propertyStream()
                .filter(child -> !child.getKey().equals(ITSELF))
                .forEach(child -> collect(
                        Stream.concat(path.stream(), Stream.of(child.getKey())).toList(), child.getValue(), into));
    }

    private static ObjectNode tree(Set<List<String>> fields) {
        ObjectNode root = Json.object();
        List<ObjectNode> members = new ArrayList<>();
        for (List<String> path : fields) {
            ObjectNode node = root;
            for (String name : path) {
                node = Json.child(node, name);
            }
            members.add(node);
        }
        members.stream().filter(member -> !member.isEmpty()).toList().forEach(member -> member.putObject(ITSELF));
        return root;
    }
}
