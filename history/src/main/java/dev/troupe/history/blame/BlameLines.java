package dev.troupe.history.blame;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.troupe.history.query.SecretContent;
import dev.troupe.protocol.history.BlameLine;
import dev.troupe.protocol.history.FieldChange;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Writes an object as lines of YAML, each with its field, its author and the value before. */
final class BlameLines {
    private static final TextNode HIDDEN = TextNode.valueOf("(hidden)");
    private static final String INDENT = "  ";

    private final boolean isSecret;
    private final Consumer<BlameLine> each;

    BlameLines(boolean isSecret, Consumer<BlameLine> each) {
        this.isSecret = isSecret;
        this.each = each;
    }

    void write(Field object) {
        entries(object, "", "", "");
    }

    /** @param first what stands before the first entry: the indentation, perhaps with the dash of a list */
    private void entries(Field map, String path, String first, String indent) {
        String start = first;
        for (Field entry : map.parts()) {
            String key = start + YamlValues.of(entry.name()) + ':';
            String place = FieldChange.child(path, entry.name());
            switch (entry.shape()) {
                case MAP -> {
                    heading(entry, place, key);
                    entries(entry, place, indent + INDENT, indent + INDENT);
                }
                case LIST -> {
                    heading(entry, place, key);
                    elements(entry, place, indent, indent);
                }
                case TEXT, VALUE -> value(entry, place, key + ' ', indent + INDENT);
            }
            start = indent;
        }
    }

    private void elements(Field list, String path, String first, String indent) {
        String start = first;
        for (Field element : list.parts()) {
            String place = path + '[' + element.name() + ']';
            switch (element.shape()) {
                case MAP -> entries(element, place, start + "- ", indent + INDENT);
                case LIST -> elements(element, place, start + "- ", indent + INDENT);
                case TEXT, VALUE -> value(element, place, start + "- ", indent + INDENT);
            }
            start = indent;
        }
    }

    private void value(Field field, String path, String start, String indent) {
        if (isHidden(path)) {
            line(field, path, start + HIDDEN.asText(), HIDDEN);
        } else if (field.shape() == Field.Shape.VALUE) {
            line(field, path, start + YamlValues.of(field.value()), field.value());
        } else {
            heading(field, path, start + (field.value().asText().endsWith("\n") ? "|" : "|-"));
            for (Field part : field.parts()) {
                String place = path + '[' + part.name() + ']';
                line(part, place, indent + part.value().asText(), part.value());
            }
        }
    }

    private void heading(Field field, String path, String text) {
        line(field, path, text, null);
    }

    private void line(Field field, String path, String text, @Nullable JsonNode value) {
        JsonNode before = field.before();
        if (before != null && isHidden(path)) {
            before = HIDDEN;
        }
        each.accept(field.author().line(path, text, before, value));
    }

    private boolean isHidden(String path) {
        return isSecret && SecretContent.isAt(path);
    }
}
