package dev.troupe.apicommands.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.protocol.history.HistoryJson;
import dev.troupe.protocol.history.UndoAnswer;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One request to {@code /troupe/undo}, which follows the server's progress. */
public final class UndoCall {
    private final Consumer<String> progress;
    private final Consumer<UndoAnswer> writing;
    private final Map<String, ObjectNode> results = new LinkedHashMap<>();
    private @Nullable ObjectNode planned;
    private @Nullable ObjectNode report;
    private String failure = "the response is incomplete";

    /** An answer, and the JSON from which it was read. That also has the fields that this version does not know. */
    public record Reply(UndoAnswer answer, ObjectNode json) {
        static Reply of(ObjectNode json) {
            return new Reply(HistoryJson.read(json, UndoAnswer.class), json);
        }
    }

    /** @param writing receives the plan when the server begins to write it */
    public UndoCall(Consumer<String> progress, Consumer<UndoAnswer> writing) {
        this.progress = progress;
        this.writing = writing;
    }

    /**
     * Returns the report. If the connection breaks while the server writes, the report has the results that have arrived.
     *
     * @throws IOException if no plan has arrived
     */
    public Reply send(HistoryClient client, JsonNode options) throws IOException {
        try {
            client.post("undo", Map.of("follow", "true"), options, this::receive);
        } catch (IOException e) {
            failure = Failures.text(e);
        }
        if (report != null) {
            return Reply.of(report);
        }
        if (planned == null) {
            throw new IOException(failure);
        }
        for (JsonNode step : planned.path("steps")) {
            ((ObjectNode) step).setAll(results.getOrDefault(ChangeLine.object(step), Json.object()));
        }
        planned.putArray("results").addAll(results.values());
        return Reply.of(planned.put("written", true).put("interrupted", failure));
    }

    private void receive(JsonNode line) {
        if (line.has("progress")) {
            progress.accept(Json.text(line, "progress"));
        } else if (line.get("planned") instanceof ObjectNode plan) {
            planned = plan;
            writing.accept(HistoryJson.read(plan, UndoAnswer.class));
        } else if (line.get("result") instanceof ObjectNode result) {
            results.put(ChangeLine.object(result), result);
        } else if (line.get("report") instanceof ObjectNode last) {
            report = last;
        } else if (line.has("error")) {
            failure = Json.text(line.path("error"), "message");
        }
    }
}
