package dev.troupe.apicommands.history;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.host.terminal.TerminalText;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * The differences between two states, as text for humans:
 *
 * <pre>
 * ~ deployments.apps/default/web
 *     spec.replicas: 1 → 3
 * </pre>
 */
public final class DifferenceText {
    private final boolean namesPeople;
    private int added;
    private int removed;
    private int changed;

    public DifferenceText() {
        this(false);
    }

    /** @param namesPeople whether an object is followed by the people who changed it */
    public DifferenceText(boolean namesPeople) {
        this.namesPeople = namesPeople;
    }

    /** @param line a line of {@code /troupe/diff} */
    public String add(JsonNode line) {
        String object = TerminalText.line(ChangeLine.object(line) + (namesPeople ? authors(line) : ""));
        return switch (line.path("change").asText()) {
            case "added" -> {
                added++;
                yield "+ " + object;
            }
            case "removed" -> {
                removed++;
                yield "- " + object;
            }
            default -> {
                changed++;
                StringJoiner lines = new StringJoiner("\n    ", "~ " + object + "\n    ", "");
                line.path("fields").forEach(field -> lines.add(TerminalText.line(field(field))));
                yield lines.toString();
            }
        };
    }

    private static String authors(JsonNode line) {
        List<String> people = Json.texts(line.path("people"));
        if (!people.isEmpty()) {
            return "  (by " + String.join(", ", people) + ')';
        }
        return Json.text(line, "origin").equals("unknown") ? "  (too many changes to say by whom)" : "";
    }

    /** How many objects differ. */
    public String summary() {
        return added + removed + changed == 0
                ? "no differences"
                : added + " added, " + removed + " removed, " + changed + " changed";
    }

    private static String field(JsonNode field) {
        String path = field.path("path").asText();
        JsonNode before = field.get("before");
        JsonNode after = field.get("after");
        if (before == null) {
            return "+ " + path + ": " + value(after);
        }
        return after == null ? "- " + path + ": " + value(before) : path + ": " + value(before) + " → " + value(after);
    }

    private static String value(@Nullable JsonNode value) {
        if (value == null) {
            return "";
        }
        return ChangeLine.shortened(value.isTextual() && !value.asText().isEmpty() ? value.asText() : value.toString());
    }
}
