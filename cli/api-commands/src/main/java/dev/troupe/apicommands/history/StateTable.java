package dev.troupe.apicommands.history;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Conditions;
import dev.troupe.apicommands.access.Columns;
import dev.troupe.host.terminal.TerminalText;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Objects of all kinds as a table: their names, their age, and a short status. */
public final class StateTable {
    private final List<String[]> rows = new ArrayList<>();

    /** Starts with the header row. */
    public StateTable() {
        rows.add(new String[] {"NAMESPACE", "OBJECT", "REVISION", "CREATED", "STATUS"});
    }

    /** Adds an object. */
    public void add(JsonNode object) {
        JsonNode metadata = object.path("metadata");
        String[] row = {
            metadata.path("namespace").asText(""),
            object.path("kind").asText() + '/' + metadata.path("name").asText(),
            metadata.path("resourceVersion").asText(),
            metadata.path("creationTimestamp").asText(""),
            status(object)
        };
        rows.add(Arrays.stream(row).map(TerminalText::line).toArray(String[]::new));
    }

    static String status(JsonNode object) {
        JsonNode status = object.path("status");
        if (object.path("metadata").hasNonNull("deletionTimestamp")) {
            return "Terminating";
        }
        if (status.has("phase")) {
            String node = object.path("spec").path("nodeName").asText("");
            return status.path("phase").asText() + (node.isEmpty() ? "" : " on " + node);
        }
        if (object.path("spec").has("replicas")) {
            return status.path("readyReplicas").asInt() + "/"
                    + object.path("spec").path("replicas").asInt() + " ready";
        }
        String ready = Conditions.status(object, "Ready");
        return switch (ready) {
            case "" -> "";
            case "True" -> "Ready";
            default -> "NotReady";
        };
    }

    /** Prints it, each column as wide as its widest cell. */
    public void print(PrintStream out) {
        Columns.lines(rows).forEach(out::println);
    }
}
