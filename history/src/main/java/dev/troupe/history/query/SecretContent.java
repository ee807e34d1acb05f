package dev.troupe.history.query;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.troupe.protocol.history.FieldChange;
import java.util.List;
import java.util.Map;

/** Keeps the content of Secrets out of the history. Annotations count as content: tools copy whole Secrets into them. */
public final class SecretContent {
    private static final List<String> FIELDS = List.of("data", "stringData", "metadata.annotations");

    private SecretContent() {}

    /** Whether a field, as {@link FieldChange} names it, contains the content or is in it. */
    public static boolean isAt(String path) {
        return FIELDS.stream()
                .anyMatch(field -> path.equals(field) || path.startsWith(field + '.') || path.startsWith(field + '['));
    }

    /** Removes the content from a Secret, and returns the Secret. */
    public static ObjectNode removed(ObjectNode secret) {
        secret.remove(List.of("data", "stringData"));
        secret.withObjectProperty("metadata").remove("annotations");
        return secret;
    }

    /** A copy of a merge patch with a text in place of each new value. */
    public static JsonNode replaced(JsonNode patch, String text) {
        JsonNode shown = patch.deepCopy();
        for (String field : FIELDS) {
            for (Map.Entry<String, JsonNode> value :
                    shown.at('/' + field.replace('.', '/')).properties()) {
                if (!value.getValue().isNull()) {
                    value.setValue(TextNode.valueOf(text));
                }
            }
        }
        return shown;
    }
}
