package dev.troupe.history.undo;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.undoplanner.plan.DeclaredDifferences;
import dev.troupe.undoplanner.plan.Note;
import dev.troupe.undoplanner.plan.Step;
import dev.troupe.undoplanner.plan.UndoPlan;
import dev.troupe.undoplanner.plan.UndoSelection;
import java.util.Locale;
import java.util.Map;

/**
 * A plan, and how far it has come, as JSON.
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

    ObjectNode json() {
        ObjectNode json = Json.object()
                .put("after", selection.after())
                .put("upTo", selection.upTo())
                .put("exitCode", exitCode());
        ArrayNode steps = json.putArray("steps");
        for (Step step : plan.steps()) {
            ObjectNode line = add(steps, step.key()).put("action", lower(step.action()));
            step.users().forEach(line.putArray("users")::add);
            line.set("fields", DeclaredDifferences.fields(step));
            step.warnings().forEach(line.putArray("warnings")::add);
            addResult(line, step.key(), results);
        }
        ArrayNode ended = json.putArray("results");
        results.forEach((key, result) -> ended.add(json(key, result)));
        ArrayNode notes = json.putArray("notes");
        plan.notes()
                .forEach(note ->
                        add(notes, note.key()).put("type", lower(note.type())).put("message", note.message()));
        return json;
    }

    static void addResult(ObjectNode step, ResourceKey key, Map<ResourceKey, StepResult> results) {
        StepResult result = results.get(key);
        if (result == null) {
            step.put("result", "planned");
        } else {
            step.setAll(json(key, result));
        }
    }

    static ObjectNode json(ResourceKey key, StepResult result) {
        return add(Json.array(), key)
                .put(
                        "result",
                        lower(result.type() == StepResult.Type.IMMUTABLE ? StepResult.Type.REFUSED : result.type()))
                .put("message", result.message());
    }

    static ObjectNode add(ArrayNode list, ResourceKey key) {
        return list.addObject()
                .put("resource", key.resource())
                .put("namespace", key.namespace())
                .put("name", key.name());
    }

    private static String lower(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
