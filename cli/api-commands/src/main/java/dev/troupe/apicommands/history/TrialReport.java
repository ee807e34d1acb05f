package dev.troupe.apicommands.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.host.terminal.TerminalText;
import dev.troupe.protocol.history.HistoryJson;
import dev.troupe.protocol.history.TrialAnswer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/** The answer of {@code /troupe/policy-trial}. */
public final class TrialReport {
    private static final int UNTRIED = 3;
    private static final int REFUSED = 4;

    private final ObjectNode json;
    private final TrialAnswer.Head head;
    private final List<TrialAnswer.Finding> findings;
    private final TrialAnswer.Summary summary;

    private TrialReport(JsonNode first, List<JsonNode> found, ObjectNode last) {
        head = HistoryJson.read(first, TrialAnswer.Head.class);
        findings = found.stream()
                .map(line -> HistoryJson.read(line, TrialAnswer.Finding.class))
                .toList();
        summary = HistoryJson.read(last, TrialAnswer.Summary.class);
        json = first.deepCopy();
        json.setAll(last);
        json.putArray("findings").addAll(found);
    }

    /**
     * @param head the first line
     * @param others the findings, and the last line
     */
    public static TrialReport of(JsonNode head, ArrayNode others) throws IOException {
        if (!(others.path(others.size() - 1) instanceof ObjectNode end) || !end.has("writes")) {
            throw new IOException("the cluster ended the trial without a result");
        }
        return new TrialReport(
                head, others.valueStream().limit(others.size() - 1L).toList(), end);
    }

    /** Returns all lines as one document, with the fields that this version does not know. */
    public ObjectNode json() {
        return json;
    }

    /** What the trial has assumed or ignored. */
    public List<String> notes() {
        return head.notes().stream().map(TerminalText::line).toList();
    }

    /** A line for each finding. */
    public List<String> findings() {
        return findings.stream().map(TrialReport::line).toList();
    }

    private static String line(TrialAnswer.Finding finding) {
        String object = ChangeLine.object(finding.resource(), finding.namespace(), finding.name());
        String policy = finding.binding().isEmpty() ? "" : finding.policy() + ": ";
        return TerminalText.line("%-7s  %d  %s  %s  %s  %s: %s"
                .formatted(
                        finding.verdict(),
                        finding.revision(),
                        finding.at().replaceFirst("\\.\\d+", ""),
                        finding.user(),
                        finding.operation().toLowerCase(Locale.ROOT),
                        object + (finding.subresource().isEmpty() ? "" : '/' + finding.subresource()),
                        policy + finding.message()));
    }

    /** The numbers of writes, and what is left out. */
    public List<String> summary() {
        TrialAnswer.Writes writes = summary.writes();
        List<String> lines = new ArrayList<>();
        lines.add(
                writes.tried() + writes.untried() == 0
                        ? "no write that you may read in this period is of a kind that the rules name"
                        : writes.refused() + " of " + writes.tried() + " writes would have been refused"
                                + (writes.warned() == 0 ? "" : ", " + writes.warned() + " warned of")
                                + (writes.audited() == 0 ? "" : ", " + writes.audited() + " audited"));
        if (summary.unlisted() > 0) {
            lines.add(summary.unlisted() + " findings are not listed; try one namespace or a shorter period");
        }
        if (writes.untried() > 0) {
            lines.add(writes.untried() + " more writes could not be tried");
        }
        summary.untriedBecause().forEach(reason -> lines.add("  " + TerminalText.line(reason)));
        return lines;
    }

    /** 4 if a write would have been refused, otherwise 3 if one could not be tried, and otherwise 0. */
    public int exitCode() {
        if (summary.writes().refused() > 0) {
            return REFUSED;
        }
        return summary.writes().untried() > 0 ? UNTRIED : 0;
    }

    /** @throws IOException if the trial has stopped before the end of its period */
    public void requireComplete() throws IOException {
        if (summary.stopped() != null) {
            long next = Objects.requireNonNullElse(summary.reached(), 0L) + 1;
            throw new IOException(
                    "the trial stopped early: " + summary.stopped() + "; --since " + next + " goes on from there");
        }
    }
}
