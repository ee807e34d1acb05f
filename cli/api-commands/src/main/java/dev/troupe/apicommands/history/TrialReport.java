package dev.troupe.apicommands.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.host.terminal.TerminalText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The answer of {@code /troupe/policy-trial}.
 *
 * @param json all of it as one document
 */
public record TrialReport(ObjectNode json) {
    /**
     * @param head the first line
     * @param others the findings, and the last line
     */
    public static TrialReport of(JsonNode head, ArrayNode others) throws IOException {
        if (!(others.path(others.size() - 1) instanceof ObjectNode end) || !end.has("writes")) {
            throw new IOException("the cluster ended the trial without a result");
        }
        ObjectNode json = head.deepCopy();
        json.setAll(end);
        others.valueStream().limit(others.size() - 1L).forEach(json.putArray("findings")::add);
        return new TrialReport(json);
    }

    /** What the trial has assumed or ignored. */
    public List<String> notes() {
        return Json.texts(json.path("notes")).stream().map(TerminalText::line).toList();
    }

    /** A line for each finding. */
    public List<String> findings() {
        return json.path("findings").valueStream().map(TrialReport::line).toList();
    }

    private static String line(JsonNode finding) {
        String subresource = Json.text(finding, "subresource");
        String policy = Json.text(finding, "binding").isEmpty() ? "" : Json.text(finding, "policy") + ": ";
        return TerminalText.line("%-7s  %d  %s  %s  %s  %s: %s"
                .formatted(
                        Json.text(finding, "verdict"),
                        finding.path("revision").asLong(),
                        Json.text(finding, "at").replaceFirst("\\.\\d+", ""),
                        Json.text(finding, "user"),
                        Json.text(finding, "operation").toLowerCase(Locale.ROOT),
                        ChangeLine.object(finding) + (subresource.isEmpty() ? "" : '/' + subresource),
                        policy + Json.text(finding, "message")));
    }

    /** The numbers of writes, and what is left out. */
    public List<String> summary() {
        long tried = writes("allowed") + writes("audited") + writes("warned") + writes("refused");
        List<String> lines = new ArrayList<>();
        lines.add(
                tried + writes("untried") == 0
                        ? "no write that you may read in this period is of a kind that the rules name"
                        : writes("refused") + " of " + tried + " writes would have been refused"
                                + (writes("warned") == 0 ? "" : ", " + writes("warned") + " warned of")
                                + (writes("audited") == 0 ? "" : ", " + writes("audited") + " audited"));
        if (json.path("unlisted").asLong() > 0) {
            lines.add(
                    json.path("unlisted").asLong() + " findings are not listed; try one namespace or a shorter period");
        }
        if (writes("untried") > 0) {
            lines.add(writes("untried") + " more writes could not be tried");
        }
        Json.texts(json.path("untriedBecause")).forEach(reason -> lines.add("  " + TerminalText.line(reason)));
        return lines;
    }

    private long writes(String verdict) {
        return json.path("writes").path(verdict).asLong();
    }

    public boolean hasRefusals() {
        return writes("refused") > 0;
    }

    /** @throws IOException if the trial has stopped before the end of its period */
    public void requireComplete() throws IOException {
        if (json.has("stopped")) {
            throw new IOException("the trial stopped early: " + Json.text(json, "stopped") + "; --since "
                    + (json.path("reached").asLong() + 1) + " goes on from there");
        }
    }
}
