package dev.troupe.customresource;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.schema.Schema;
import dev.troupe.api.schema.Schemas;
import dev.troupe.customresource.schema.Structural;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A schema of a custom resource as server-side apply needs it. */
public final class CustomSchema implements Schema {
    /** The name of the type of {@code metadata}. */
    public static final String METADATA = "io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta";

    /** Any value; the fields of objects have owners one by one. */
    private static final Schema FREE = new CustomSchema(Structural.of(Json.object()), false, false);

    private static final Schema TEXT =
            new CustomSchema(Structural.of(Json.object().put("type", "string")), false, false);

    private final Structural source;
    private final Type type;
    private final Map<String, Schema> properties;
    private final Set<String> required;
    private final @Nullable Schema items;
    private final boolean isFree;

    /** @param keeps whether this schema or one around it preserves unknown fields */
    private CustomSchema(Structural source, boolean resource, boolean keeps) {
        this.source = source;
        boolean keepsUnknown = keeps || source.preservesUnknown();
        Map<String, Schema> fields = new LinkedHashMap<>();
        source.properties().forEach((name, field) -> fields.put(name, new CustomSchema(field, false, keepsUnknown)));
        if (resource || source.isEmbedded()) {
            fields.put("apiVersion", TEXT);
            fields.put("kind", TEXT);
            fields.put("metadata", metadata());
        }
        properties = Collections.unmodifiableMap(fields);
        required = Set.copyOf(Json.texts(source.source().path("required")));
        type = type(source, fields.isEmpty());
        isFree = type == Type.ANY || type == Type.OBJECT && (keepsUnknown || source.hasAdditional());
        Structural elements = type == Type.ARRAY ? source.items() : source.additional();
        Schema parts = elements == null ? null : new CustomSchema(elements, false, keepsUnknown);
        items = parts == null && type == Type.MAP ? FREE : parts;
    }

    /** The schema of a whole object. */
    static Schema of(Structural source) {
        return new CustomSchema(source, true, false);
    }

    /** The schema of metadata. */
    public static Schema metadata() {
        return Objects.requireNonNull(Schemas.builtIn().find(METADATA));
    }

    private static Type type(Structural source, boolean withoutFields) {
        return switch (source.type()) {
            case "object" -> withoutFields ? Type.MAP : Type.OBJECT;
            case "array" -> Type.ARRAY;
            case "string" -> Type.STRING;
            case "integer" -> Type.INTEGER;
            case "number" -> Type.NUMBER;
            case "boolean" -> Type.BOOLEAN;
            default -> source.isIntOrString() ? Type.INT_OR_STRING : withoutFields ? Type.ANY : Type.OBJECT;
        };
    }

    @Override
    public Type type() {
        return type;
    }

    @Override
    public String name() {
        return "";
    }

    @Override
    public String description() {
        return Json.text(source.source(), "description");
    }

    @Override
    public Map<String, Schema> properties() {
        return properties;
    }

    @Override
    public @Nullable Schema items() {
        return items;
    }

    @Override
    public @Nullable Schema otherFields() {
        return isFree ? FREE : null;
    }

    @Override
    public Set<String> required() {
        return required;
    }

    @Override
    public ListType listType() {
        return switch (source.listType()) {
            case "set" -> ListType.SET;
            case "map" -> ListType.MAP;
            default -> ListType.ATOMIC;
        };
    }

    @Override
    public List<String> listMapKeys() {
        return source.mapKeys();
    }

    @Override
    public boolean atomic() {
        return source.isAtomicMap();
    }

    @Override
    public boolean isNullable() {
        return source.isNullable();
    }

    @Override
    public @Nullable String patchMergeKey() {
        return null;
    }

    @Override
    public Set<String> patchStrategies() {
        return Set.of();
    }

    @Override
    public String format() {
        return Json.text(source.source(), "format");
    }

    @Override
    public @Nullable JsonNode defaultValue() {
        return source.defaultValue();
    }
}
