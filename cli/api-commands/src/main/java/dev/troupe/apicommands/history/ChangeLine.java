package dev.troupe.apicommands.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.host.terminal.TerminalText;
import dev.troupe.protocol.history.HistoryChange;
import dev.troupe.protocol.history.SpanSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * One change as a line for humans:
 * {@code 17  2026-11-25T15:00:00.123Z  kubernetes-admin  patch  deployments.apps/default/web: replicas 1 → 3; spec.replicas=3}.
 */
public final class ChangeLine {
    /** A fact that adds nothing to the changes. */
    private static final String PLAIN = "updated";

    private static final int MAX_CHANGES = 8;
    private static final int MAX_VALUE_CHARS = 60;

    private ChangeLine() {}

    public static String of(HistoryChange event) {
        String line = event.revision() + "  " + event.at() + "  " + event.user() + "  " + event.verb() + "  "
                + object(event.resource(), event.namespace(), event.name());
        if (event.chaos() != null) {
            return TerminalText.line(line + ": " + span(event.chaos()));
        }
        List<String> told = new ArrayList<>(event.facts());
        if (event.patch() instanceof ObjectNode patch) {
            told.addAll(changes(patch));
        }
        if (told.size() > 1) {
            told.remove(PLAIN);
        }
        return TerminalText.line(told.isEmpty() ? line : line + ": " + String.join("; ", told));
    }

    /** For a short list of one namespace's changes: {@code job-controller  pods/web: created}. Facts stand for the fields that they tell of. */
    public static String brief(HistoryChange event) {
        List<String> told = new ArrayList<>(event.facts());
        told.removeIf(fact -> fact.matches(PLAIN + "( \\w+)?"));
        if (told.isEmpty() && event.patch() instanceof ObjectNode patch) {
            told.addAll(changes(patch));
        }
        String user = event.user().replaceFirst("^system:(.*:)?", "");
        String object = event.resource() + '/' + event.name();
        return TerminalText.line(user + "  " + object + ": " + String.join("; ", told));
    }

    private static String span(SpanSummary span) {
        String period = span.end().isEmpty() ? "since " + span.start() : "from " + span.start() + " to " + span.end();
        return span.text() + " (" + span.action() + ", " + period + ')';
    }

    /** An object as {@code deployments.apps/default/web}. */
    static String object(JsonNode event) {
        return object(Json.text(event, "resource"), Json.text(event, "namespace"), Json.text(event, "name"));
    }

    static String object(String resource, String namespace, String name) {
        return resource + '/' + (namespace.isEmpty() ? "" : namespace + '/') + name;
    }

    /** The changes of a merge patch, as {@code spec.replicas=3}; internal fields are left out. */
    static List<String> changes(ObjectNode patch) {
        List<String> changes = new ArrayList<>();
        collect("", patch, changes);
        if (changes.size() <= MAX_CHANGES) {
            return changes;
        }
        List<String> first = new ArrayList<>(changes.subList(0, MAX_CHANGES));
        first.add("and " + (changes.size() - MAX_CHANGES) + " more");
        return first;
    }

    private static void collect(String path, ObjectNode patch, List<String> into) {
        for (Map.Entry<String, JsonNode> field : patch.properties()) {
            String place = path.isEmpty() ? field.getKey() : path + '.' + field.getKey();
            if (isBookkeeping(place)) {
                continue;
            }
            JsonNode value = field.getValue();
            if (value.isNull()) {
                into.add("-" + place);
            } else if (value.isArray() && value.path(0).isObject()) {
                into.add(place + " changed"); // for conditions and the like, the facts are enough
            } else if (value instanceof ObjectNode nested && !nested.isEmpty()) {
                collect(place, nested, into);
            } else {
                into.add(place + '=' + shortened(value.isTextual() ? value.asText() : value.toString()));
            }
        }
    }

    private static boolean isBookkeeping(String place) {
        return place.equals("metadata.managedFields") || place.equals("metadata.generation");
    }

    static String shortened(String value) {
        String line = TerminalText.line(value);
        return line.length() <= MAX_VALUE_CHARS ? line : line.substring(0, MAX_VALUE_CHARS - 1) + '…';
    }
}
