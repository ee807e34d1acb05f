package dev.troupe.cli.undo;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.cli.history.DifferenceText;
import dev.troupe.cli.undo.plan.Action;
import dev.troupe.cli.undo.plan.DeclaredDifferences;
import dev.troupe.cli.undo.plan.Note;
import dev.troupe.cli.undo.plan.Step;
import dev.troupe.cli.undo.plan.UndoPlan;
import dev.troupe.cli.undo.plan.UndoSelection;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A plan, and how far it has come, as text and as JSON.
 *
 * @param results of the steps that have run
 */
record UndoReport(UndoSelection selection, UndoPlan plan, Map<ResourceKey, Result> results) {
    /** The exit code if all steps were done, but conflicts or losses remain. */
    static final int INCOMPLETE = 3;

    private static final String INDENT = "    ";

    int exitCode() {
        if (results.values().stream().anyMatch(result -> !result.isDone() && result.type() != Result.Type.CONFLICT)) {
            return 1;
        }
        boolean whole = results.values().stream().allMatch(Result::isDone)
                && plan.notes().stream().allMatch(note -> note.type() == Note.Type.LEFT);
        return whole ? 0 : INCOMPLETE;
    }

    /** The plan as a diff, in the form of {@code troupe diff}. */
    List<String> planLines() {
        List<String> lines = new ArrayList<>();
        for (Step step : plan.steps()) {
            String sign = switch (step.action()) {
                case CREATE -> "+ ";
                case UPDATE -> "~ ";
                case REPLACE -> "± ";
                case DELETE -> "- ";
            };
            lines.add(sign + name(step.key()) + "  (undoes " + String.join(", ", step.users()) + ')');
            ArrayNode fields = DeclaredDifferences.fields(step);
            ObjectNode change = Json.object().put("change", "changed").set("fields", fields);
            if (!fields.isEmpty()) {
                new DifferenceText().add(change).lines().skip(1).forEach(lines::add);
            } else if (step.action() == Action.UPDATE) {
                lines.add(INDENT + "only the record of who has applied its fields");
            }
            step.warnings().forEach(warning -> lines.add(INDENT + "! " + warning));
        }
        for (Note note : plan.notes()) {
            String label = switch (note.type()) {
                case CONFLICT -> "Conflict: ";
                case LOST -> "Cannot come back: ";
                case LEFT -> "Left as it is: ";
            };
            lines.add(label + name(note.key()) + ": " + note.message());
        }
        lines.add(
                plan.steps().isEmpty()
                        ? "Nothing to " + (plan.notes().isEmpty() ? "undo." : "write.")
                        : "Plan: " + counts() + '.');
        return lines;
    }

    private String counts() {
        return plan.steps().stream()
                .collect(Collectors.groupingBy(Step::action, TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .map(count -> count.getValue() + " to " + lower(count.getKey()))
                .collect(Collectors.joining(", "));
    }

    /** The steps that have not simply worked, and a sum. */
    List<String> resultLines() {
        List<String> lines = new ArrayList<>();
        results.forEach((key, result) -> {
            String label =
                    result.isDone() ? "Done: " : result.type() == Result.Type.CONFLICT ? "Conflict: " : "Refused: ";
            if (!result.message().isEmpty()) {
                lines.add(label + name(key) + ": " + result.message());
            }
        });
        lines.add("Undone: " + results.values().stream().filter(Result::isDone).count() + " of "
                + plan.steps().size() + '.');
        return lines;
    }

    ObjectNode json() {
        ObjectNode json = Json.object().put("after", selection.after()).put("upTo", selection.upTo());
        ArrayNode steps = json.putArray("steps");
        for (Step step : plan.steps()) {
            ObjectNode line = add(steps, step.key()).put("action", lower(step.action()));
            step.users().forEach(line.putArray("users")::add);
            line.set("fields", DeclaredDifferences.fields(step));
            step.warnings().forEach(line.putArray("warnings")::add);
            Result result = results.get(step.key());
            if (result == null) {
                line.put("result", "planned");
            } else {
                line.put("result", lower(result.type() == Result.Type.IMMUTABLE ? Result.Type.REFUSED : result.type()))
                        .put("message", result.message());
            }
        }
        ArrayNode notes = json.putArray("notes");
        plan.notes()
                .forEach(note ->
                        add(notes, note.key()).put("type", lower(note.type())).put("message", note.message()));
        return json;
    }

    private static ObjectNode add(ArrayNode list, ResourceKey key) {
        return list.addObject()
                .put("resource", key.resource())
                .put("namespace", key.namespace())
                .put("name", key.name());
    }

    private static String name(ResourceKey key) {
        return key.namespace().isEmpty() ? key.resource() + '/' + key.name() : key.path();
    }

    private static String lower(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
