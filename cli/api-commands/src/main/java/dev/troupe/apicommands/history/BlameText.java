package dev.troupe.apicommands.history;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.host.terminal.TerminalText;
import dev.troupe.protocol.history.BlameAuthor;
import dev.troupe.protocol.history.BlameHead;
import dev.troupe.protocol.history.BlameLine;
import dev.troupe.protocol.history.Origin;
import dev.troupe.protocol.object.UserInfo;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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
    public List<String> lines(List<BlameLine> lines) {
        int revisions =
                lines.stream().mapToInt(line -> revision(line).length()).max().orElse(1);
        int users = lines.stream().mapToInt(line -> user(line).length()).max().orElse(1);
        String format = "%" + revisions + "s  %s  %-" + Math.max(1, users) + "s  | %s%s";
        return lines.stream()
                .map(line -> format.formatted(
                        revision(line), time(line.at()), user(line), TerminalText.lines(line.text()), was(line)))
                .toList();
    }

    /** The commits with which the revisions of the lines came. */
    public static Stream<String> sources(List<BlameLine> lines) {
        return lines.stream()
                .filter(line -> !line.source().isEmpty())
                .map(line -> TerminalText.line(revision(line) + " came with " + line.source()))
                .distinct();
    }

    private static String revision(BlameLine line) {
        return (line.orEarlier() ? "^" : "") + line.revision();
    }

    private String time(String at) {
        return TIME.format(Instant.parse(at).atZone(zone));
    }

    private static String user(BlameLine line) {
        return line.orEarlier() ? "or earlier" : user(line.user());
    }

    /** Troupe's own parts stand in brackets. */
    private static String user(@Nullable String name) {
        String user = name == null ? "" : TerminalText.line(name);
        return Origin.of(user).isPerson()
                ? user
                : '(' + user.replace(UserInfo.CONTROLLER_PREFIX, "").replaceFirst("^system:", "") + ')';
    }

    private static String was(BlameLine line) {
        JsonNode before = line.before();
        if (before == null) {
            return "";
        }
        String text = before.isTextual() ? before.asText().strip() : "";
        return "  # was " + ChangeLine.shortened(text.isEmpty() ? before.toString() : text);
    }

    /** What a reader must know about the object as a whole, from the first line of the answer. */
    public List<String> notes(BlameHead head) {
        List<String> notes = new ArrayList<>();
        notes.add(TerminalText.line(ChangeLine.object(head.resource(), head.namespace(), head.name())) + " at revision "
                + head.revision() + "; times are in " + zone.getId());
        if (!head.managed().isEmpty()) {
            notes.add(TerminalText.line(head.managed()));
        }
        BlameAuthor deleted = head.deleted();
        if (deleted != null) {
            notes.add("it was deleted " + by(deleted)
                    + (isCompacted(deleted, head)
                            ? ", and its content has been compacted"
                            : "; this is its last state"));
        }
        BlameAuthor earlier = head.earlierDeleted();
        if (earlier != null) {
            notes.add("an earlier object of this name was deleted " + by(earlier)
                    + (isCompacted(earlier, head) ? "" : "; --at " + earlier.revision() + " shows it"));
        }
        BlameAuthor end = head.searchEnded();
        if (end != null) {
            long revision = end.revision();
            String reason = switch (end.reason()) {
                case BlameAuthor.LIMIT ->
                    "only the last " + head.changes() + " changes were searched; --at " + revision
                            + " searches further";
                case BlameAuthor.COMPACTED -> "older history has been compacted";
                default -> "the search ended there (" + TerminalText.line(end.reason()) + ')';
            };
            notes.add("lines with ^ were set at revision " + revision + " or earlier: " + reason);
        }
        return notes;
    }

    private static boolean isCompacted(BlameAuthor change, BlameHead head) {
        return change.revision() <= head.compacted();
    }

    private String by(BlameAuthor change) {
        return "by " + user(change.user()) + " at " + time(change.at()) + " (revision " + change.revision() + ')';
    }
}
