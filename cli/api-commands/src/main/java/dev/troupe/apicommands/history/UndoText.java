package dev.troupe.apicommands.history;

import dev.troupe.host.terminal.TerminalText;
import dev.troupe.protocol.history.UndoAnswer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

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
    public static List<String> plan(UndoAnswer report) {
        List<String> lines = new ArrayList<>(report.snapshots());
        report.steps().forEach(step -> lines.addAll(step(step)));
        for (UndoAnswer.PlanNote note : report.notes()) {
            String object = ChangeLine.object(note.resource(), note.namespace(), note.name());
            lines.add(labelled(note.type(), object, note.message()));
        }
        if (report.steps().isEmpty()) {
            lines.add(report.notes().isEmpty() ? "Nothing to undo." : "Nothing to write.");
        } else {
            lines.add("Plan: " + counts(report.steps()) + '.');
        }
        return lines;
    }

    private static List<String> step(UndoAnswer.PlanStep step) {
        String action = step.action();
        String object = ChangeLine.object(step.resource(), step.namespace(), step.name());
        String about = action.equals("revert") ? "replaces data" : "undoes " + String.join(", ", step.users());
        List<String> lines = new ArrayList<>();
        lines.add(SIGNS.getOrDefault(action, action + ' ') + object + "  (" + about + ')');
        step.fields().forEach(field -> lines.add(INDENT + TerminalText.line(DifferenceText.field(field))));
        if (step.fields().isEmpty() && action.equals("update")) {
            lines.add(INDENT + "only the record of who has applied its fields");
        }
        step.warnings().forEach(warning -> lines.add(INDENT + "! " + warning));
        return lines;
    }

    private static String counts(List<UndoAnswer.PlanStep> steps) {
        List<String> counts = new ArrayList<>();
        for (String action : ACTIONS) {
            long count =
                    steps.stream().filter(step -> step.action().equals(action)).count();
            if (count > 0) {
                counts.add(count + " to " + action);
            }
        }
        return String.join(", ", counts);
    }

    /** The steps that have not simply worked, and a sum. */
    public static List<String> results(UndoAnswer report) {
        List<String> lines = new ArrayList<>();
        for (UndoAnswer.Result result : report.results()) {
            if (!result.message().isEmpty()) {
                String object = ChangeLine.object(result.resource(), result.namespace(), result.name());
                lines.add(labelled(result.result(), object, result.message()));
            }
        }
        long done = report.results().stream()
                .filter(result -> result.result().equals("done"))
                .count();
        lines.add("Undone: " + done + " of " + report.steps().size() + '.');
        return lines;
    }

    private static String labelled(String type, String object, String message) {
        return LABELS.getOrDefault(type, type) + ": " + object + ": " + message;
    }
}
