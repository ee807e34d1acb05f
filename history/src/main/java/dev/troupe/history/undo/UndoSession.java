package dev.troupe.history.undo;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.GoDuration;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.history.undo.plan.Action;
import dev.troupe.history.undo.plan.DeclaredState;
import dev.troupe.history.undo.plan.ObjectVersion;
import dev.troupe.history.undo.plan.Step;
import dev.troupe.history.undo.plan.Timeline;
import dev.troupe.history.undo.plan.UndoPlan;
import dev.troupe.history.undo.plan.UndoPlanner;
import dev.troupe.history.undo.plan.UndoSelection;
import dev.troupe.pki.client.RestResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One run of {@code troupe undo}: the constructor makes the plan and changes nothing; {@link #write} carries it out. */
final class UndoSession {
    private static final Pattern PLAIN_WORD = Pattern.compile("[\\w@%+=:,./-]+");

    private final UndoApi api;
    private final UndoRequest request;
    private final UndoHistory history;
    private final FormerVolumes volumes;
    private final UndoReport report;
    private final Map<ResourceKey, StepResult> results = new LinkedHashMap<>();
    private String reverse = "";

    /** @param progress receives lines for the user */
    UndoSession(UndoApi api, UndoRequest request, Consumer<String> progress) throws IOException {
        this.api = api;
        this.request = request;
        UndoHistory read = UndoHistory.read(api, request);
        sayMoments(read.selection(), progress);
        UndoPlan plan = UndoPlanner.plan(read.timelines(), read.selection(), request.exclusions());
        if (waitForDeletions(read, plan, progress)) {
            read = UndoHistory.read(api, request.within(read.selection()));
            plan = UndoPlanner.plan(read.timelines(), read.selection(), request.exclusions());
        }
        this.history = read;
        this.volumes = new FormerVolumes(api, read.namespace());
        this.report =
                new UndoReport(read.selection(), new UndoDryRun(api, volumes, request.timeout(), plan).run(), results);
    }

    private void sayMoments(UndoSelection selection, Consumer<String> progress) {
        Stream.of(request.to(), request.since())
                .filter(moment -> moment != null && !moment.isExact())
                .forEach(moment -> progress.accept(moment.understood(selection.after())));
        Stream.ofNullable(request.until())
                .filter(moment -> !moment.isExact())
                .forEach(moment -> progress.accept(moment.understood(selection.upTo())));
    }

    /** What a deletion takes with it is known only at its end, and the name is not free before. Returns whether it has waited. */
    private boolean waitForDeletions(UndoHistory read, UndoPlan plan, Consumer<String> progress) throws IOException {
        boolean waited = false;
        for (Step step : plan.steps()) {
            ObjectVersion present =
                    Objects.requireNonNull(read.timelines().get(step.key())).present();
            if (step.action() == Action.CREATE && !present.gone()) {
                progress.accept("Waiting until the deletion of " + step.key() + " has finished");
                if (!api.waitUntilGone(step, request.timeout())) {
                    List<String> finalizers = present.metadata().finalizers();
                    throw new IOException(
                            step.key() + " is still being deleted after " + GoDuration.text(request.timeout())
                                    + (finalizers.isEmpty()
                                            ? ""
                                            : ", with the finalizers " + String.join(", ", finalizers))
                                    + ", and a deletion cannot be called off; nothing was changed. Run this again when it is gone");
                }
                waited = true;
            }
        }
        return waited;
    }

    /**
     * @param written receives the result of each step
     * @throws IOException if the cluster stops answering; the results tell how far it has come
     */
    void write(Consumer<JsonNode> written) throws IOException {
        new UndoRun(api, volumes, request.timeout(), report.plan(), history, results)
                .run((key, result) -> written.accept(UndoReport.json(key, result)));
        if (report.exitCode() != 1) {
            markFinished();
        }
        if (results.values().stream().anyMatch(StepResult::isDone)) {
            long head = api.history("extent", Map.of()).getFirst().path("head").asLong();
            if (head > history.head()) {
                reverse = command(history.reverseScope(report.plan()), api.user(), history.head(), head);
            }
        }
    }

    /** Also after an earlier run, whose command may have named the namespace in another way. */
    private void markFinished() throws IOException {
        for (Timeline timeline : history.timelines().values()) {
            ResourceKey key = timeline.key();
            boolean marked = timeline.unfinishedDeletion()
                    .filter(revision -> revision == history.selection().upTo())
                    .isPresent();
            if (marked
                    || (key.equals(history.selection().object())
                            && report.plan().creates(key)
                            && report.plan().steps().size() > 1)) {
                ObjectNode patch = Json.object();
                patch.putObject("metadata").putObject("annotations").putNull(DeclaredState.UNFINISHED);
                RestResponse answer =
                        api.patch(Json.text(timeline.present().object(), "apiVersion"), key, patch, false);
                if (!answer.ok() && !answer.missing()) {
                    results.put(
                            key,
                            StepResult.refused("cannot remove the annotation " + DeclaredState.UNFINISHED + ": "
                                    + answer.message()));
                }
            }
        }
    }

    /** The command that undoes the same changes, however much later. */
    String repeatCommand() {
        UndoSelection selection = history.selection();
        String command = request.to() == null
                ? command(history.scope(), selection.user(), selection.after(), selection.upTo())
                : words(Stream.concat(history.scope().stream(), Stream.of("--to", Long.toString(selection.after()))));
        return command
                + request.exclusions().stream()
                        .map(exclusion -> " --exclude " + quoted(exclusion.text()))
                        .collect(Collectors.joining());
    }

    private static String command(List<String> scope, String user, long after, long upTo) {
        List<String> words = new ArrayList<>(scope);
        if (!user.isEmpty()) {
            words.addAll(List.of("--user", user));
        }
        words.addAll(List.of("--since", Long.toString(after + 1), "--until", Long.toString(upTo)));
        return words(words.stream());
    }

    private static String words(Stream<String> words) {
        return words.map(UndoSession::quoted).collect(Collectors.joining(" ", "troupe undo ", ""));
    }

    private static String quoted(String word) {
        return PLAIN_WORD.matcher(word).matches() ? word : '\'' + word.replace("'", "'\\''") + '\'';
    }

    ObjectNode json() {
        ObjectNode json = report.json().put("repeat", repeatCommand()).put("reverse", reverse);
        json.set("pinned", request.pinned(history));
        api.missing().forEach(note -> json.withArray("missing").add(note));
        return json;
    }
}
