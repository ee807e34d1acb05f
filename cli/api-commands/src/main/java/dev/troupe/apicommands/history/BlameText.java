package dev.troupe.apicommands.history;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.host.terminal.TerminalText;
import dev.troupe.protocol.history.Origin;
import dev.troupe.protocol.object.UserInfo;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The answer of {@code /troupe/blame} for people:
 *
 * <pre>
 * 439  2026-12-26 15:56:50  bob                      |   replicas: 3  # was 2
 * 441  2026-12-26 15:56:51  (deployment-controller)  |   readyReplicas: 3  # was 2
 * </pre>
 *
 * @param zone that of the times
 */
public record BlameText(ZoneId zone) {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT);

    /** A line for each line of the object, in columns. */
    public List<String> lines(List<JsonNode> lines) {
        int revisions =
                lines.stream().mapToInt(line -> revision(line).length()).max().orElse(1);
        int users = lines.stream().mapToInt(line -> user(line).length()).max().orElse(1);
        String format = "%" + revisions + "s  %s  %-" + Math.max(1, users) + "s  | %s%s";
        return lines.stream()
                .map(line -> format.formatted(
                        revision(line), time(line), user(line), TerminalText.lines(Json.text(line, "text")), was(line)))
                .toList();
    }

    /** The commits with which the revisions of the lines came. */
    public static Stream<String> sources(List<JsonNode> lines) {
        return lines.stream()
                .filter(line -> line.has("source"))
                .map(line -> TerminalText.line(revision(line) + " came with " + Json.text(line, "source")))
                .distinct();
    }

    private static String revision(JsonNode line) {
        return (line.has("orEarlier") ? "^" : "") + line.path("revision").asLong();
    }

    private String time(JsonNode change) {
        return TIME.format(Instant.parse(Json.text(change, "at")).atZone(zone));
    }

    /** Troupe's own parts stand in brackets. */
    private static String user(JsonNode change) {
        if (change.has("orEarlier")) {
            return "or earlier";
        }
        String user = TerminalText.line(Json.text(change, "user"));
        return Origin.of(user).isPerson()
                ? user
                : '(' + user.replace(UserInfo.CONTROLLER_PREFIX, "").replaceFirst("^system:", "") + ')';
    }

    private static String was(JsonNode line) {
        JsonNode before = line.get("before");
        if (before == null) {
            return "";
        }
        String text = before.isTextual() ? before.asText().strip() : "";
        return "  # was " + ChangeLine.shortened(text.isEmpty() ? before.toString() : text);
    }

    /** What a reader must know about the object as a whole, from the first line of the answer. */
    public List<String> notes(JsonNode head) {
        List<String> notes = new ArrayList<>();
        notes.add(TerminalText.line(ChangeLine.object(head)) + " at revision "
                + head.path("revision").asLong() + "; times are in " + zone.getId());
        head.optional("managed").ifPresent(text -> notes.add(TerminalText.line(text.asText())));
        JsonNode deleted = head.get("deleted");
        if (deleted != null) {
            notes.add("it was deleted " + by(deleted)
                    + (isCompacted(deleted, head)
                            ? ", and its content has been compacted"
                            : "; this is its last state"));
        }
        JsonNode earlier = head.get("earlierDeleted");
        if (earlier != null) {
            notes.add("an earlier object of this name was deleted " + by(earlier)
                    + (isCompacted(earlier, head)
                            ? ""
                            : "; --at " + earlier.path("revision").asLong() + " shows it"));
        }
        JsonNode end = head.get("searchEnded");
        if (end != null) {
            long revision = end.path("revision").asLong();
            String reason = switch (Json.text(end, "reason")) {
                case "limit" ->
                    "only the last " + head.path("changes").asLong() + " changes were searched; --at " + revision
                            + " searches further";
                case "compacted" -> "older history has been compacted";
                default -> "the search ended there (" + TerminalText.line(Json.text(end, "reason")) + ')';
            };
            notes.add("lines with ^ were set at revision " + revision + " or earlier: " + reason);
        }
        return notes;
    }

    private static boolean isCompacted(JsonNode change, JsonNode head) {
        return change.path("revision").asLong() <= head.path("compacted").asLong();
    }

    private String by(JsonNode change) {
        return "by " + user(change) + " at " + time(change) + " (revision "
                + change.path("revision").asLong() + ')';
    }
}
