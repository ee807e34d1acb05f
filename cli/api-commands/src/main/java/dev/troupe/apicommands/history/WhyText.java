package dev.troupe.apicommands.history;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.host.terminal.TerminalText;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** The answer of {@code /troupe/why} as lines for people. */
public final class WhyText {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT);
    private static final DateTimeFormatter DAY_AND_TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT);

    /** Logs and messages come from others, and must not control the terminal. */
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}&&[^\\t]]");

    private static final Duration NOTICEABLE = Duration.ofSeconds(3);

    private final ZonedDateTime now;
    private final List<String> lines = new ArrayList<>();

    private WhyText(ZonedDateTime now) {
        this.now = now;
    }

    /** @param now times are shown in its zone, and those of its day without a date */
    public static List<String> of(JsonNode response, ZonedDateTime now) {
        WhyText text = new WhyText(now);
        text.guard(response.path("guard"));
        if (response.has("managed")) {
            text.paragraph(Json.text(response, "managed"));
        }
        text.differences(response.path("differences"));
        response.path("answers").forEach(text::answer);
        JsonNode predecessor = response.path("predecessor");
        if (predecessor.isObject()) {
            text.paragraph("An earlier " + Json.text(response, "kind") + " of this name was deleted at "
                    + text.time(predecessor) + "; --at "
                    + predecessor.path("revision").asLong() + " explains that one.");
        }
        for (JsonNode memory : response.path("memory")) {
            List<String> chart = MemoryChart.lines(memory, text::time);
            text.paragraph(chart.getFirst());
            chart.stream().skip(1).forEach(text::add);
        }
        for (JsonNode diagnosis : response.path("diagnoses")) {
            text.paragraph("Why container " + Json.text(diagnosis, "container") + " died:");
            text.add("  " + Json.text(diagnosis, "text"));
        }
        for (JsonNode tail : response.path("logs")) {
            String container = "container " + Json.text(tail, "container");
            text.quote("The threads of " + container + " before it was killed:", tail.path("threads"));
            text.quote("The last lines of " + container + ':', tail.path("lines"));
        }
        if (response.has("logsNote")) {
            text.paragraph(Json.text(response, "logsNote"));
        }
        return text.lines;
    }

    private void quote(String heading, JsonNode quoted) {
        if (!quoted.isEmpty()) {
            paragraph(heading);
            quoted.forEach(line -> add("  | " + TerminalText.withoutSequences(line.asText())));
        }
    }

    private void guard(JsonNode guard) {
        if (guard.isObject()) {
            paragraph("A guarded rollout has failed (" + Json.text(guard, "reason") + "):");
            add("  " + timeBefore(guard) + Json.text(guard, "message"));
        }
    }

    private void differences(JsonNode differences) {
        if (!differences.isEmpty()) {
            paragraph("What differs from healthy pods:");
        }
        for (JsonNode difference : differences) {
            String time = timeBefore(difference);
            add("  " + time + Json.text(difference, "text"));
            if (difference.has("undo")) {
                add("  " + " ".repeat(time.length()) + "To undo that change: " + Json.text(difference, "undo"));
            }
        }
    }

    /** The column before a sentence; empty if that has no time. */
    private String timeBefore(JsonNode sentence) {
        String time = Json.text(sentence, "time");
        return time.isEmpty() ? "" : time(Instant.parse(time)) + "  ";
    }

    private void answer(JsonNode answer) {
        paragraph(Json.text(answer, "headline") + ':');
        List<JsonNode> steps = answer.path("steps").valueStream().toList();
        List<JsonNode> rows = steps.stream().filter(step -> step.has("at")).toList();
        for (int i = 0; i < rows.size(); i++) {
            add("  " + time(rows.get(i)) + "  " + (i == 0 ? "" : "because ") + text(rows.get(i)));
        }
        steps.stream().filter(step -> !step.has("at")).forEach(step -> add("  " + timeBefore(step) + text(step)));
        if (answer.has("note")) {
            add("  " + Json.text(answer, "note"));
        }
    }

    /** With the end of a fault, or the time of a late report. */
    private String text(JsonNode step) {
        String text = Json.text(step, "text");
        JsonNode span = step.path("chaos");
        if (span.has("seen")) {
            return text + " (until at least " + time(instant(span, "seen")) + ')';
        }
        if (isLater(span, "end", "start")) {
            return text + " (until " + time(instant(span, "end")) + ')';
        }
        return isLater(step, "reportedAt", "at")
                ? text + " (reported at " + time(instant(step, "reportedAt")) + ')'
                : text;
    }

    private static boolean isLater(JsonNode object, String field, String other) {
        return object.has(field)
                && instant(object, field).isAfter(instant(object, other).plus(NOTICEABLE));
    }

    private static Instant instant(JsonNode object, String field) {
        return Instant.parse(Json.text(object, field));
    }

    private String time(JsonNode row) {
        return time(instant(row, "at"));
    }

    private String time(Instant time) {
        ZonedDateTime at = time.atZone(now.getZone());
        return (at.toLocalDate().equals(now.toLocalDate()) ? TIME : DAY_AND_TIME).format(at);
    }

    private void paragraph(String first) {
        if (!lines.isEmpty()) {
            lines.add("");
        }
        add(first);
    }

    private void add(String line) {
        lines.add(CONTROL.matcher(line).replaceAll(" "));
    }
}
