package dev.troupe.history.undo;

import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.history.FieldChange;
import dev.troupe.protocol.history.UndoAnswer;
import dev.troupe.undoplanner.plan.DeclaredDifferences;
import dev.troupe.undoplanner.plan.Note;
import dev.troupe.undoplanner.plan.UndoPlan;
import dev.troupe.undoplanner.plan.UndoSelection;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * A plan, and how far it has come.
 *
 * @param results of the steps that have run
 */
record UndoReport(UndoSelection selection, UndoPlan plan, Map<ResourceKey, StepResult> results) {
    /** The exit code if all steps were done, but conflicts or losses remain. */
    static final int INCOMPLETE = 3;

    int exitCode() {
        if (results.values().stream()
                .anyMatch(result -> !result.isDone() && result.type() != StepResult.Type.CONFLICT)) {
            return 1;
        }
        boolean whole = results.values().stream().allMatch(StepResult::isDone)
                && plan.notes().stream().allMatch(note -> note.type() == Note.Type.LEFT);
        return whole ? 0 : INCOMPLETE;
    }

    List<UndoAnswer.PlanStep> steps() {
        return plan.steps().stream()
                .map(step -> step(
                        step.key(),
                        lower(step.action()),
                        "",
                        step.users(),
                        DeclaredDifferences.fields(step),
                        step.warnings()))
                .toList();
    }

    /** A step for data looks like one for an object, so that clients show it and ask in the same way. */
    UndoAnswer.PlanStep dataStep(ResourceKey key, String snapshot, List<String> warnings) {
        return step(key, "revert", snapshot, List.of(), List.of(), warnings);
    }

    private UndoAnswer.PlanStep step(
            ResourceKey key,
            String action,
            String snapshot,
            List<String> users,
            List<FieldChange> fields,
            List<String> warnings) {
        StepResult result = results.get(key);
        return new UndoAnswer.PlanStep(
                key.resource(),
                key.namespace(),
                key.name(),
                action,
                snapshot,
                users,
                fields,
                warnings,
                result == null ? "planned" : word(result),
                result == null ? null : result.message());
    }

    List<UndoAnswer.Result> ended() {
        return results.entrySet().stream()
                .map(entry -> result(entry.getKey(), entry.getValue()))
                .toList();
    }

    static UndoAnswer.Result result(ResourceKey key, StepResult result) {
        return new UndoAnswer.Result(key.resource(), key.namespace(), key.name(), word(result), result.message());
    }

    List<UndoAnswer.PlanNote> notes() {
        return plan.notes().stream().map(UndoReport::note).toList();
    }

    private static UndoAnswer.PlanNote note(Note note) {
        ResourceKey key = note.key();
        return new UndoAnswer.PlanNote(key.resource(), key.namespace(), key.name(), lower(note.type()), note.message());
    }

    private static String word(StepResult result) {
        return lower(result.type() == StepResult.Type.IMMUTABLE ? StepResult.Type.REFUSED : result.type());
    }

    private static String lower(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
