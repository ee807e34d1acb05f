package dev.troupe.apicommands.history;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.host.terminal.TerminalText;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/**
 * Prints the answers of {@code /troupe/logs}: lines to {@code out}, all else to {@code err}.
 *
 * @param format json, raw, or empty
 */
public record LogPrinter(String format, PrintStream out, PrintStream err) {
    private static final int BATCH_CHARACTERS = 32 << 10;

    /** Prints what a search has found, and returns whether all nodes have answered. */
    public boolean lines(InputStream answer) throws IOException {
        BufferedReader reader = reader(answer);
        StringBuilder batch = new StringBuilder();
        boolean complete = true;
        boolean any = false;
        try {
            for (String json; (json = reader.readLine()) != null; ) {
                JsonNode line = Json.read(json);
                if (line.has("line")) {
                    any = true;
                    batch.append(format.equals("json") ? json : text(line)).append('\n');
                } else {
                    print(batch);
                    complete &= notice(line);
                }
                // Ends when the reader of a pipe does, as with head.
                if ((batch.length() > BATCH_CHARACTERS || !reader.ready()) && !print(batch)) {
                    return complete;
                }
            }
        } catch (IOException | UncheckedIOException e) {
            throw new IOException("the response is incomplete: " + Failures.text(e), e);
        } finally {
            print(batch);
        }
        if (!any) {
            err.println("No lines were found.");
        }
        return complete;
    }

    private boolean print(StringBuilder batch) {
        out.print(batch);
        batch.setLength(0);
        return !out.checkError();
    }

    private String text(JsonNode line) {
        String text = TerminalText.withoutSequences(Json.text(line, "line"));
        String source = Json.text(line, "pod") + '/' + Json.text(line, "container");
        return format.equals("raw") ? text : Json.text(line, "time") + ' ' + source + ' ' + text;
    }

    /** Returns false for a failure. */
    private boolean notice(JsonNode line) {
        if (line.has("missing")) {
            err.println("Node " + Json.text(line, "missing") + " is missing: " + Json.text(line, "reason"));
        } else if (line.has("error")) {
            err.println("The search has failed: " + Json.text(line.path("error"), "message"));
        } else {
            err.println(Json.text(line, "notice"));
        }
        return line.has("notice");
    }

    /** Prints what was erased, and returns whether all nodes have done so. */
    public boolean erased(InputStream answer) throws IOException {
        BufferedReader reader = reader(answer);
        int pods = 0;
        boolean complete = true;
        for (String json; (json = reader.readLine()) != null; ) {
            JsonNode line = Json.read(json);
            pods += line.path("pods").asInt();
            complete &= line.has("pods") || notice(line);
        }
        out.println("Erased the kept logs of " + pods + (pods == 1 ? " pod." : " pods."));
        if (!complete) {
            err.println("The missing nodes may still have logs. Repeat this command when they are back.");
        }
        return complete;
    }

    private static BufferedReader reader(InputStream answer) {
        return new BufferedReader(new InputStreamReader(answer, StandardCharsets.UTF_8));
    }
}
