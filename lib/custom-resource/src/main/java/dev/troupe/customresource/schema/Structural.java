package dev.troupe.customresource.schema;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.JsonEquality;
import dev.troupe.customresource.cel.ListIndex;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The structure that a schema gives to a value: its type, its parts, and how these may change. */
public final class Structural {
    private final JsonNode source;
    private final String type;
    private final boolean nullable;
    private final @Nullable JsonNode defaultValue;
    private final Map<String, Structural> properties;
    private final Map<String, Structural> defaulted;
    private final boolean hasAdditional;
    private final @Nullable Structural additional;
    private final @Nullable Structural items;
    private final boolean preservesUnknown;
    private final boolean embedded;
    private final boolean intOrString;
    private final String listType;
    private final List<String> mapKeys;
    private final boolean atomicMap;
    private final boolean hasKeyedLists;
    private final boolean hasEmbedded;
    private final boolean hasRules;

    private Structural(JsonNode source) {
        this.source = source;
        type = Json.text(source, "type");
        nullable = source.path("nullable").asBoolean();
        JsonNode value = source.get("default");
        defaultValue = value == null || value.isNull() ? null : value;
        properties = new LinkedHashMap<>();
        source.path("properties").properties().forEach(entry -> properties.put(entry.getKey(), of(entry.getValue())));
        defaulted = new LinkedHashMap<>(properties);
        defaulted.values().removeIf(property -> property.defaultValue == null);
        JsonNode others = source.path("additionalProperties");
        hasAdditional = others.isObject() || others.isBoolean();
        additional = others.isObject() ? of(others) : null;
        items = source.path("items").isObject() ? of(source.path("items")) : null;
        preservesUnknown = source.path("x-kubernetes-preserve-unknown-fields").asBoolean();
        embedded = source.path("x-kubernetes-embedded-resource").asBoolean();
        intOrString = source.path("x-kubernetes-int-or-string").asBoolean();
        listType = Json.text(source, "x-kubernetes-list-type");
        mapKeys = List.copyOf(Json.texts(source.path("x-kubernetes-list-map-keys")));
        atomicMap = Json.text(source, "x-kubernetes-map-type").equals("atomic");
        hasKeyedLists = listType.equals("set") || listType.equals("map") || parts().anyMatch(Structural::hasKeyedLists);
        hasRules = !source.path("x-kubernetes-validations").isEmpty() || parts().anyMatch(Structural::hasRules);
        hasEmbedded = embedded || parts().anyMatch(Structural::hasEmbedded);
    }

    public static Structural of(JsonNode schema) {
        return new Structural(schema);
    }

    /** The schema as its definition has it. */
    public JsonNode source() {
        return source;
    }

    /** OpenAPI's type, empty if any value is allowed. */
    public String type() {
        return type;
    }

    public boolean isNullable() {
        return nullable;
    }

    public @Nullable JsonNode defaultValue() {
        return defaultValue;
    }

    public Map<String, Structural> properties() {
        return properties;
    }

    /** The properties with a default value. */
    public Map<String, Structural> defaulted() {
        return defaulted;
    }

    /** Whether an object may have fields beside the properties. */
    public boolean hasAdditional() {
        return hasAdditional;
    }

    /** The fields beside the properties; null if nothing is said about them. */
    public @Nullable Structural additional() {
        return additional;
    }

    /** The field of that name; null if there is no schema for it. */
    public @Nullable Structural field(String name) {
        Structural property = properties.get(name);
        return property == null ? additional : property;
    }

    public @Nullable Structural items() {
        return items;
    }

    public boolean preservesUnknown() {
        return preservesUnknown;
    }

    /** Whether the value is a Kubernetes object itself, with apiVersion, kind and metadata. */
    public boolean isEmbedded() {
        return embedded;
    }

    public boolean isIntOrString() {
        return intOrString;
    }

    /** How a list's elements are identified: {@code atomic}, {@code set}, {@code map}, or empty for atomic. */
    public String listType() {
        return listType;
    }

    public List<String> mapKeys() {
        return mapKeys;
    }

    /** Whether server-side apply replaces an object as a whole. */
    public boolean isAtomicMap() {
        return atomicMap;
    }

    /** The schemas directly inside this one. */
    private Stream<Structural> parts() {
        return Stream.concat(
                properties.values().stream(), Stream.of(additional, items).filter(Objects::nonNull));
    }

    /** Whether there is a set, or a list of type {@code map}, in this schema. */
    public boolean hasKeyedLists() {
        return hasKeyedLists;
    }

    /** Whether there are {@code x-kubernetes-validations} in this schema. */
    public boolean hasRules() {
        return hasRules;
    }

    /** Whether there is a Kubernetes object in this schema. */
    public boolean hasEmbedded() {
        return hasEmbedded;
    }

    /** Finds the elements of a list by their keys; finds none if the schema gives no keys. */
    public ListIndex index(JsonNode list) {
        return listType.equals("map") && !mapKeys.isEmpty() ? ListIndex.of(list, mapKeys) : ListIndex.NONE;
    }

    /**
     * Whether a value of this schema did not change. As in Kubernetes, the order of a list with keys does not matter,
     * and an object with fields that the schema does not have always counts as changed.
     */
    public boolean isSame(JsonNode old, JsonNode next) {
        if (old.isArray() && next.isArray()) {
            return listType.equals("map") && !mapKeys.isEmpty() && items != null
                    ? hasSameElements(old, next, items)
                    : JsonEquality.same(old, next);
        }
        if (!old.isObject() || !next.isObject()) {
            return JsonEquality.same(old, next);
        }
        if (old.size() != next.size()) {
            return false;
        }
        for (Map.Entry<String, JsonNode> entry : next.properties()) {
            Structural schema = field(entry.getKey());
            JsonNode before = old.get(entry.getKey());
            if (schema == null || before == null || !schema.isSame(before, entry.getValue())) {
                return false;
            }
        }
        return true;
    }

    private boolean hasSameElements(JsonNode old, JsonNode next, Structural schema) {
        ListIndex index = index(old);
        if (old.size() != next.size()) {
            return false;
        }
        for (JsonNode element : next) {
            JsonNode before = index.find(element);
            if (before == null || !schema.isSame(before, element)) {
                return false;
            }
        }
        return true;
    }
}
