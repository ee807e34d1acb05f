package dev.troupe.apicommands.history;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.host.terminal.TerminalText;
import dev.troupe.protocol.history.FieldChange;
import dev.troupe.protocol.history.HistoryJson;
import dev.troupe.protocol.history.ObjectDifference;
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

    /** Counts the kinds of change that only a later release knows. */
    private int others;

    public DifferenceText() {
        this(false);
    }

    /** @param namesPeople whether an object is followed by the people who changed it */
    public DifferenceText(boolean namesPeople) {
        this.namesPeople = namesPeople;
    }

    /** @param json a line of {@code /troupe/diff} */
    public String add(JsonNode json) {
        ObjectDifference line = HistoryJson.read(json, ObjectDifference.class);
        String name = ChangeLine.object(line.resource(), line.namespace(), line.name());
        String object = TerminalText.line(name + (namesPeople ? authors(line) : ""));
        return switch (line.change()) {
            case ObjectDifference.ADDED -> {
                added++;
                yield "+ " + object;
            }
            case ObjectDifference.REMOVED -> {
                removed++;
                yield "- " + object;
            }
            case ObjectDifference.CHANGED -> {
                changed++;
                StringJoiner lines = new StringJoiner("\n    ", "~ " + object + "\n    ", "");
                line.fields().forEach(field -> lines.add(TerminalText.line(field(field))));
                yield lines.toString();
            }
            default -> {
                others++;
                yield TerminalText.line(line.change()) + ' ' + object;
            }
        };
    }

    private static String authors(ObjectDifference line) {
        if (!line.people().isEmpty()) {
            return "  (by " + String.join(", ", line.people()) + ')';
        }
        return line.origin().equals(ObjectDifference.UNKNOWN_ORIGIN) ? "  (too many changes to say by whom)" : "";
    }

    /** How many objects differ. */
    public String summary() {
        return added + removed + changed + others == 0
                ? "no differences"
                : added + " added, " + removed + " removed, " + changed + " changed"
                        + (others == 0 ? "" : ", " + others + " other");
    }

    static String field(FieldChange field) {
        String path = field.path();
        JsonNode before = field.before();
        JsonNode after = field.after();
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
