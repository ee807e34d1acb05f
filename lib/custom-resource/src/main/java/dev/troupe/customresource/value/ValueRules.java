package dev.troupe.customresource.value;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.FieldError;
import dev.troupe.api.Json;
import dev.troupe.api.JsonEquality;
import dev.troupe.api.validation.common.Path;
import dev.troupe.customresource.cel.ListIndex;
import dev.troupe.customresource.schema.Structural;
import dev.troupe.expression.format.TextFormats;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * OpenAPI's rules of one schema, with the errors of Kubernetes' validator in its order. In a changed object, errors of
 * a part that did not change do not count.
 */
public final class ValueRules {
    private static final Set<String> KNOWN_FORMATS =
            Set.of("integer:int32", "integer:int64", "number:float", "number:double");

    private final Structural structure;
    private final String types;
    private final String format;
    private final boolean nullable;
    private final List<JsonNode> allowed;
    private final NumberRules numbers;
    private final TextRules texts;
    private final SizeRules sizes;
    private final Alternatives alternatives;
    private final @Nullable ValueRules items;
    private final @Nullable ValueRules additional;
    private final Map<String, ValueRules> properties = new LinkedHashMap<>();
    private final List<String> required;

    private ValueRules(Structural structure) {
        JsonNode schema = structure.source();
        this.structure = structure;
        types = structure.isIntOrString() ? "integer,string" : structure.type();
        String named = Json.text(schema, "format");
        format = isChecked(types, named) ? named : "";
        nullable = structure.isNullable();
        allowed = List.copyOf(schema.path("enum").valueStream().toList());
        numbers = NumberRules.of(schema, types.startsWith("integer,") ? "" : types, format);
        texts = TextRules.of(schema, format);
        sizes = SizeRules.of(schema);
        alternatives = Alternatives.of(schema);
        items = structure.items() == null ? null : new ValueRules(structure.items());
        additional = structure.additional() == null ? null : new ValueRules(structure.additional());
        structure.properties().forEach((name, property) -> properties.put(name, new ValueRules(property)));
        required = Json.texts(schema.path("required"));
    }

    public static ValueRules of(Structural structure) {
        return new ValueRules(structure);
    }

    /** Whether Kubernetes checks that format for values of these types. */
    public static boolean isChecked(String types, String format) {
        return switch (types) {
            case "", "string", "integer,string" -> TextFormats.find(format) != null;
            default -> KNOWN_FORMATS.contains(types + ':' + format);
        };
    }

    /**
     * Checks a value and all that it contains.
     *
     * @param old the value that this one replaces; null if there is none
     */
    public void check(JsonNode value, @Nullable JsonNode old, Path place, ValidationResult findings) {
        int before = findings.size();
        if (value.isNull()) {
            missing(place, findings);
        } else {
            content(value, old, place, findings);
        }
        if (findings.size() > before && old != null && structure.isSame(old, value)) {
            findings.keepFirst(before);
        }
    }

    private void missing(Path place, ValidationResult findings) {
        if (!types.isEmpty() && !nullable) {
            wrongType(types, "null", place, findings);
        } else {
            findings.match();
        }
        oneOf(NullNode.getInstance(), place, findings);
    }

    private void content(JsonNode value, @Nullable JsonNode old, Path place, ValidationResult findings) {
        if (!types.isEmpty() || !format.isEmpty()) {
            type(value, place, findings);
            findings.match();
        }
        alternatives.check(value, place, findings);
        findings.match();
        switch (value) {
            case ObjectNode object -> {
                oneOf(value, place, findings);
                fields(object, old instanceof ObjectNode oldObject ? oldObject : null, place, findings);
                findings.match();
            }
            case ArrayNode list -> {
                elements(list, old, place, findings);
                sizes.list(list, place, findings);
                findings.match();
                findings.match();
                oneOf(value, place, findings);
            }
            default -> {
                scalar(value, place, findings);
                oneOf(value, place, findings);
            }
        }
        findings.match();
        findings.match();
    }

    private void scalar(JsonNode value, Path place, ValidationResult findings) {
        if (value.isTextual()) {
            texts.check(value.textValue(), place, findings);
            findings.match();
            if (texts.hasFormat()) {
                texts.format(value.textValue(), place, findings);
                findings.match();
            }
        } else if (value.isNumber()) {
            numbers.check(value, place, findings);
            findings.match();
            findings.match();
        }
    }

    private void type(JsonNode value, Path place, ValidationResult findings) {
        String type = ValueTypes.name(value);
        boolean numeric = types.contains("integer") || types.contains("number");
        boolean good = types.contains(type)
                || type.equals("integer") && types.contains("number")
                || type.equals("number") && types.contains("integer") && NumberRules.isWhole(value.doubleValue());
        boolean text = value.isTextual() || value.isArray();
        if (good || text && !numeric && !format.isEmpty()) {
            findings.match();
        } else if (!text && !format.isEmpty()) {
            wrongType(format, ValueTypes.format(value), place, findings);
        } else {
            wrongType(types, type, place, findings);
        }
    }

    private static void wrongType(String wanted, String found, Path place, ValidationResult findings) {
        findings.add(new FieldError(
                FieldError.Type.TYPE_INVALID,
                place.field(),
                '"' + found + '"',
                place + " in body must be of type " + wanted + ": \"" + found + '"'));
    }

    private void oneOf(JsonNode value, Path place, ValidationResult findings) {
        if (allowed.isEmpty()) {
            return;
        }
        for (JsonNode candidate : allowed) {
            if (!value.isNull() && JsonEquality.same(candidate, value)) {
                return;
            }
        }
        List<String> names = new ArrayList<>();
        allowed.forEach(candidate ->
                names.add(GoValues.quote(candidate.isTextual() ? candidate.textValue() : GoValues.show(candidate))));
        findings.add(new FieldError(
                FieldError.Type.NOT_SUPPORTED,
                place.field(),
                GoValues.show(value),
                "supported values: " + String.join(", ", names)));
    }

    private void elements(ArrayNode list, @Nullable JsonNode old, Path place, ValidationResult findings) {
        if (items == null) {
            return;
        }
        ListIndex before = old == null ? ListIndex.NONE : structure.index(old);
        for (int i = 0; i < list.size(); i++) {
            items.check(list.get(i), before.find(list.get(i)), place.index(i), findings);
        }
    }

    private void fields(ObjectNode object, @Nullable ObjectNode old, Path place, ValidationResult findings) {
        sizes.map(object, place, findings);
        for (Map.Entry<String, JsonNode> field : object.properties()) {
            String name = field.getKey();
            ValueRules rules = properties.get(name);
            if (rules == null) {
                rules = additional;
            }
            if (rules != null) {
                // Kubernetes converts apiVersion and kind of both objects to the same values.
                boolean hidden = place == Path.ROOT && (name.equals("apiVersion") || name.equals("kind"));
                JsonNode before = old == null || hidden ? null : old.get(name);
                rules.check(field.getValue(), before, place.child(name), findings);
            }
        }
        for (String name : required) {
            if (!object.has(name)) {
                findings.add(FieldError.required(place.child(name).field(), ""));
            }
        }
    }
}
