package dev.troupe.apicommands.history;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.host.terminal.TerminalText;
import dev.troupe.protocol.history.FieldChange;
import dev.troupe.protocol.history.HistoryJson;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints the report of an undo. */
public final class UndoText {
    private static final String INDENT = "    ";
    private static final List<String> ACTIONS = List.of("create", "update", "replace", "delete", "revert");
    private static final Map<String, String> SIGNS =
            Map.of("create", "+ ", "update", "~ ", "replace", "± ", "delete", "- ", "revert", "< ");
    private static final Map<String, String> LABELS = Map.of(
            "conflict",
            "Conflict",
            "lost",
            "Cannot come back",
            "left",
            "Left as it is",
            "done",
            "Done",
            "refused",
            "Refused");

    private UndoText() {}

    /** The plan, in the form of {@code troupe diff}. */
    public static List<String> plan(JsonNode report) {
        List<String> lines = new ArrayList<>(Json.texts(report.path("snapshots")));
        JsonNode steps = report.path("steps");
        for (JsonNode step : steps) {
            String action = Json.text(step, "action");
            String about = action.equals("revert")
                    ? "replaces data"
                    : "undoes " + String.join(", ", Json.texts(step.path("users")));
            lines.add(SIGNS.getOrDefault(action, action + ' ') + ChangeLine.object(step) + "  (" + about + ')');
            if (!step.path("fields").isEmpty()) {
                for (JsonNode field : step.path("fields")) {
                    lines.add(INDENT
                            + TerminalText.line(DifferenceText.field(HistoryJson.read(field, FieldChange.class))));
                }
            } else if (action.equals("update")) {
                lines.add(INDENT + "only the record of who has applied its fields");
            }
            step.path("warnings").forEach(warning -> lines.add(INDENT + "! " + warning.asText()));
        }
        report.path("notes").forEach(note -> lines.add(labelled(note, "type")));
        String counts = ACTIONS.stream()
                .filter(action -> count(steps, "action", action) > 0)
                .map(action -> count(steps, "action", action) + " to " + action)
                .collect(Collectors.joining(", "));
        lines.add(
                steps.isEmpty()
                        ? "Nothing to " + (report.path("notes").isEmpty() ? "undo." : "write.")
                        : "Plan: " + counts + '.');
        return lines;
    }

    /** The steps that have not simply worked, and a sum. */
    public static List<String> results(JsonNode report) {
        JsonNode results = report.path("results");
        return Stream.concat(
                        results.valueStream()
                                .filter(result -> !Json.text(result, "message").isEmpty())
                                .map(result -> labelled(result, "result")),
                        Stream.of("Undone: " + count(results, "result", "done") + " of "
                                + report.path("steps").size() + '.'))
                .toList();
    }

    private static long count(JsonNode list, String field, String value) {
        return list.valueStream()
                .filter(each -> Json.text(each, field).equals(value))
                .count();
    }

    private static String labelled(JsonNode entry, String field) {
        String type = Json.text(entry, field);
        return LABELS.getOrDefault(type, type) + ": " + ChangeLine.object(entry) + ": " + Json.text(entry, "message");
    }
}
