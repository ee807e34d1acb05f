package dev.troupe.customresource.definition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.FieldError;
import dev.troupe.api.Json;
import dev.troupe.customresource.schema.Subschemas;
import dev.troupe.customresource.value.GoValues;
import dev.troupe.customresource.value.ValueRules;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The rules for CustomResourceDefinitions themselves: Kubernetes' defaults and validation. */
public final class Definitions {
    private static final int WEBHOOK_PORT = 443;

    private Definitions() {}

    /** Adds what a client may leave out: names that follow from the kind, and the conversion's strategy. */
    public static void addDefaults(ObjectNode definition) {
        ObjectNode spec = Json.child(definition, "spec");
        ObjectNode names = Json.child(spec, "names");
        String kind = Json.text(names, "kind");
        if (Json.text(names, "singular").isEmpty()) {
            names.put("singular", kind.toLowerCase(Locale.ROOT));
        }
        if (Json.text(names, "listKind").isEmpty() && !kind.isEmpty()) {
            names.put("listKind", kind + "List");
        }
        ObjectNode conversion = Json.child(spec, "conversion");
        if (Json.text(conversion, "strategy").isEmpty()) {
            conversion.put("strategy", "None");
        }
        JsonNode service = conversion.path("webhook").path("clientConfig").path("service");
        if (service instanceof ObjectNode object && !object.hasNonNull("port")) {
            object.put("port", WEBHOOK_PORT);
        }
    }

    /**
     * Adds the version in which objects are stored to {@code status.storedVersions}. Call this before each write of the
     * spec, after the status of the old definition was restored.
     */
    public static void recordStoredVersion(ObjectNode definition) {
        for (JsonNode version : definition.path("spec").path("versions")) {
            if (version.path("storage").asBoolean()) {
                ObjectNode status = Json.child(definition, "status");
                String name = Json.text(version, "name");
                List<String> stored = Json.texts(status.path("storedVersions"));
                if (!stored.contains(name)) {
                    ArrayNode names = status.putArray("storedVersions");
                    stored.forEach(names::add);
                    names.add(name);
                }
                return;
            }
        }
    }

    /** The errors of a new definition with defaults. Of the metadata, only the name is checked. */
    public static List<FieldError> create(ObjectNode definition) {
        return DefinitionRules.create(definition);
    }

    /** The errors of a changed definition, without those of its metadata. */
    public static List<FieldError> update(ObjectNode old, ObjectNode next) {
        return DefinitionRules.update(old, next);
    }

    /** Kubernetes' warnings for formats that it ignores; on a change, only for those that are new. */
    public static List<String> warnings(@Nullable ObjectNode old, ObjectNode next) {
        Set<String> formats = new LinkedHashSet<>(unknownFormats(next));
        if (old != null) {
            formats.removeAll(unknownFormats(old));
        }
        return formats.stream()
                .map(format -> "unrecognized format " + GoValues.quote(format))
                .toList();
    }

    private static List<String> unknownFormats(ObjectNode definition) {
        return definition
                .path("spec")
                .path("versions")
                .valueStream()
                .flatMap(version -> Subschemas.all(version.path("schema").path("openAPIV3Schema")).stream())
                .filter(Definitions::hasUnknownFormat)
                .map(schema -> Json.text(schema, "format"))
                .toList();
    }

    private static boolean hasUnknownFormat(JsonNode schema) {
        String format = Json.text(schema, "format");
        return !format.isEmpty() && !ValueRules.isChecked(Json.text(schema, "type"), format);
    }
}
