package dev.troupe.api.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.troupe.api.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Knows which fields Go writes even if they are empty. The comment in {@code empty-parts.txt} gives the rule. */
final class WrittenFields {
    private enum Form {
        ZERO,
        NULL,
        OMITTED
    }

    /** By the full name of the type, a dot, and the field. */
    private static final Map<String, Form> EXCEPTIONS = read();

    private WrittenFields() {}

    /** A new tree with what Go writes for the zero value of a type. */
    static ObjectNode zero(TypeSchema type) {
        ObjectNode zero = Json.object();
        for (FieldSchema field : type.fields()) {
            switch (form(type, field)) {
                case ZERO -> zero.set(field.fieldName(), zero(field));
                case NULL -> zero.putNull(field.fieldName());
                case OMITTED -> {}
            }
        }
        return zero;
    }

    private static JsonNode zero(FieldSchema field) {
        return switch (field.type()) {
            case OBJECT -> zero(Objects.requireNonNull(field.target()));
            case STRING -> TextNode.valueOf("");
            case INTEGER, NUMBER, INT_OR_STRING -> IntNode.valueOf(0);
            case QUANTITY -> TextNode.valueOf("0");
            case BOOLEAN -> BooleanNode.FALSE;
            case ARRAY, MAP, BYTES, TIME, MICRO_TIME, ANY -> NullNode.getInstance();
        };
    }

    /** Whether a value of this type, or any value inside it, can lack a field that Go writes. */
    static boolean anyIn(TypeSchema type, Set<String> visited) {
        if (!visited.add(type.name())) {
            return false;
        }
        for (FieldSchema field : type.fields()) {
            TypeSchema inner = field.innermost().target();
            if (form(type, field) != Form.OMITTED || inner != null && anyIn(inner, visited)) {
                return true;
            }
        }
        return false;
    }

    private static Form form(TypeSchema type, FieldSchema field) {
        String name = field.fieldName();
        boolean isSection =
                type.carriesTypeMeta() && field.target() != null && (name.equals("spec") || name.equals("status"));
        return EXCEPTIONS.getOrDefault(
                type.name() + '.' + name, field.isRequired() || isSection ? Form.ZERO : Form.OMITTED);
    }

    private static Map<String, Form> read() {
        Map<String, Form> forms = new HashMap<>();
        try (InputStream in = Objects.requireNonNull(WrittenFields.class.getResourceAsStream("empty-parts.txt"))) {
            for (String line : new String(in.readAllBytes(), StandardCharsets.UTF_8).split("\n", -1)) {
                String[] words = line.split(" ", -1);
                for (int i = 2; i < words.length && !line.startsWith("#"); i++) {
                    forms.put("io.k8s." + words[1] + '.' + words[i], Form.valueOf(words[0].toUpperCase(Locale.ROOT)));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return forms;
    }

    /** The fields that the exceptions name, each with the full name of its type. */
    static Set<String> exceptions() {
        return EXCEPTIONS.keySet();
    }
}
