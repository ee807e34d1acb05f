package dev.troupe.undoplanner.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.troupe.api.Json;
import dev.troupe.api.JsonEquality;
import dev.troupe.api.Resources;
import dev.troupe.protocol.history.FieldChange;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compares declared states. */
public final class DeclaredDifferences {
    private static final String HIDDEN = "(hidden)";

    private DeclaredDifferences() {}

    /** The fields that a step changes, as in {@code /troupe/diff}. A Secret shows only which ones. */
    public static List<FieldChange> fields(Step step) {
        List<FieldChange> fields = new ArrayList<>();
        if (step.action() == Action.UPDATE || step.action() == Action.REPLACE) {
            collect("", "", step.base().declared(), step.wanted(), fields);
        }
        if (step.key().resource().equals(Resources.SECRETS)) {
            fields.replaceAll(field -> field.path().startsWith("metadata.labels") ? field : field.hidden(HIDDEN));
        }
        return fields;
    }

    private static void collect(String path, String field, JsonNode before, JsonNode after, List<FieldChange> into) {
        if (JsonEquality.same(before, after) || field.equals(DeclaredState.LAST_APPLIED)) {
            return;
        }
        Optional<Members> split = Members.of(field, List.of(before, after));
        if (split.isPresent()) {
            Members members = split.get();
            for (String name : members.names()) {
                List<JsonNode> values = members.valuesOf(name);
                collect(
                        members.path(path, name),
                        members.list() ? "" : name,
                        values.getFirst(),
                        values.getLast(),
                        into);
            }
            Set<String> had = members.values().getFirst().keySet();
            Set<String> gets = members.values().getLast().keySet();
            if (members.list()
                    && !had.stream()
                            .filter(gets::contains)
                            .toList()
                            .equals(gets.stream().filter(had::contains).toList())) {
                into.add(new FieldChange(
                        path + " (order)",
                        TextNode.valueOf(String.join(", ", had)),
                        TextNode.valueOf(String.join(", ", gets))));
            }
            return;
        }
        into.add(new FieldChange(path, before.isMissingNode() ? null : before, after.isMissingNode() ? null : after));
    }

    /** The merge patch between two declared states. It removes labels and annotations one by one, because the object has more. */
    public static ObjectNode patch(JsonNode before, JsonNode after) {
        ObjectNode patch = Json.object();
        Set<String> names = new LinkedHashSet<>();
        before.fieldNames().forEachRemaining(names::add);
        after.fieldNames().forEachRemaining(names::add);
        for (String name : names) {
            JsonNode had = before.path(name);
            JsonNode gets = after.path(name);
            if (JsonEquality.same(had, gets)) {
                continue;
            }
            boolean emptied = gets.isMissingNode() && (name.equals("labels") || name.equals("annotations"));
            if (had.isObject() && (gets.isObject() || emptied)) {
                patch.set(name, patch(had, gets));
            } else {
                patch.set(name, gets.isMissingNode() ? patch.nullNode() : gets.deepCopy());
            }
        }
        return patch;
    }

    /** Whether a patch would overwrite a value that has become something else than it was in the plan. */
    public static boolean overwrites(JsonNode patch, JsonNode planned, JsonNode live) {
        if (!patch.isObject()) {
            return !alike(planned, live) && !alike(patch, live);
        }
        return patch.propertyStream()
                .anyMatch(
                        field -> overwrites(field.getValue(), planned.path(field.getKey()), live.path(field.getKey())));
    }

    /** Equal but for empty parts, which the API adds to what it has stored. */
    public static boolean alike(JsonNode one, JsonNode other) {
        if (one.isArray() && other.isArray()) {
            return one.size() == other.size()
                    && IntStream.range(0, one.size()).allMatch(index -> alike(one.get(index), other.get(index)));
        }
        if (Stream.of(one, other).allMatch(value -> value.isObject() || value.isNull() || value.isMissingNode())) {
            return Stream.concat(one.propertyStream(), other.propertyStream())
                    .map(Map.Entry::getKey)
                    .distinct()
                    .allMatch(name -> alike(one.path(name), other.path(name)));
        }
        return JsonEquality.same(one, other);
    }
}
