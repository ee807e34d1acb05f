package dev.troupe.customresource;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.schema.Schema;
import dev.troupe.api.schema.Schemas;
import dev.troupe.customresource.schema.StructuralRules;
import java.util.List;
import java.util.Objects;

/** What OpenAPI shows of a custom kind. */
public final class PublishedSchema {
    private static final String META = "io.k8s.apimachinery.pkg.apis.meta.v1.";
    private static final String EXAMPLE = "io.k8s.api.core.v1.ConfigMap";
    private static final String PRESERVES = "x-kubernetes-preserve-unknown-fields";
    private static final String EMBEDDED = "x-kubernetes-embedded-resource";

    private final boolean v2;

    private PublishedSchema(boolean v2) {
        this.v2 = v2;
    }

    /**
     * The schema of the kind's objects, with apiVersion, kind and metadata.
     *
     * @param definition a valid CustomResourceDefinition
     * @param v2 whether for {@code /openapi/v2}, which knows fewer keywords than {@code /openapi/v3}. There a kind that
     *     preserves unknown fields has no properties, because kubectl would refuse all others
     */
    public static ObjectNode of(JsonNode definition, String version, boolean v2) {
        PublishedSchema published = new PublishedSchema(v2);
        JsonNode entry = CustomDefinition.version(definition, version);
        ObjectNode schema = Json.object().put("type", "object");
        if (entry.path("schema").path("openAPIV3Schema") instanceof ObjectNode source
                && !(v2 && keepsUnknown(definition, source))) {
            schema = source.deepCopy();
            published.change(schema);
            published.addMeta(schema, "ObjectMeta");
        }
        published.mark(schema, definition, version, "kind");
        return schema;
    }

    /** The schema of the kind's lists. */
    public static ObjectNode list(JsonNode definition, String version, boolean v2) {
        PublishedSchema published = new PublishedSchema(v2);
        JsonNode names = definition.path("spec").path("names");
        String kind = Json.text(names, "kind");
        ObjectNode schema = Json.object()
                .put("description", Json.text(names, "listKind") + " is a list of " + kind)
                .put("type", "object");
        schema.putArray("required").add("items");
        published.addMeta(schema, "ListMeta");
        ObjectNode items = schema.withObject("/properties").putObject("items");
        items.put("type", "array");
        items.putObject("items").put("$ref", published.prefix() + name(definition, version));
        published.mark(schema, definition, version, "listKind");
        return schema;
    }

    /** The name of the kind's schema in the documents: {@code com.example.v1.Widget}. */
    public static String name(JsonNode definition, String version) {
        JsonNode spec = definition.path("spec");
        List<String> group = List.of(Json.text(spec, "group").split("\\."));
        return String.join(".", group.reversed()) + '.' + version + '.' + Json.text(spec.path("names"), "kind");
    }

    private static boolean keepsUnknown(JsonNode definition, JsonNode schema) {
        return schema.path(PRESERVES).asBoolean()
                || definition.path("spec").path("preserveUnknownFields").asBoolean();
    }

    private String prefix() {
        return v2 ? "#/definitions/" : "#/components/schemas/";
    }

    /** Changes a schema and all those inside it to what clients of the document understand. */
    private void change(ObjectNode schema) {
        if (v2) {
            reduce(schema);
        } else if (schema.path("x-kubernetes-int-or-string").asBoolean()) {
            addTypes(schema);
        }
        schema.path("properties").forEach(this::changePart);
        changePart(schema.path("items"));
        changePart(schema.path("additionalProperties"));
        boolean open = v2 && schema.path(PRESERVES).asBoolean();
        if (schema.path(EMBEDDED).asBoolean() && !open) {
            addMeta(schema, "ObjectMeta");
            ArrayNode required = schema.withArray("required");
            for (String field : List.of("kind", "apiVersion")) {
                if (!Json.texts(required).contains(field)) {
                    required.add(field);
                }
            }
        }
    }

    private void changePart(JsonNode schema) {
        if (schema instanceof ObjectNode part) {
            change(part);
        }
    }

    /** Removes what OpenAPI 2 does not know, and types with which kubectl would refuse valid objects. */
    private static void reduce(ObjectNode schema) {
        schema.remove(List.of("allOf", "anyOf", "oneOf", "not"));
        boolean preserves = schema.path(PRESERVES).asBoolean();
        boolean nullable = schema.path("nullable").asBoolean();
        if (preserves || nullable) {
            schema.remove(List.of("items", "properties"));
        }
        String type = Json.text(schema, "type");
        if (nullable || type.equals("array") && !schema.has("items") || type.equals("object") && preserves) {
            schema.remove(List.of("type", "nullable"));
        }
        if (schema.get("required") instanceof ArrayNode required) {
            boolean anyNull =
                    schema.path("additionalProperties").path("nullable").asBoolean();
            JsonNode properties = schema.path("properties");
            required.removeIf(field ->
                    anyNull || properties.path(field.asText()).path("nullable").asBoolean());
            if (required.isEmpty()) {
                schema.remove("required");
            }
        }
    }

    /** Says in standard keywords that a value is an integer or a text. */
    private static void addTypes(ObjectNode schema) {
        JsonNode types = StructuralRules.INT_OR_STRING;
        if (schema.path("anyOf").equals(types)
                || schema.path("allOf").path(0).path("anyOf").equals(types)) {
            return;
        }
        if (schema.path("anyOf").isEmpty()) {
            schema.set("anyOf", types.deepCopy());
        } else {
            schema.withArray("allOf").insertObject(0).set("anyOf", types.deepCopy());
        }
    }

    private void addMeta(ObjectNode schema, String metadataType) {
        ObjectNode properties = Json.child(schema, "properties");
        for (String field : List.of("apiVersion", "kind")) {
            properties.putObject(field).put("description", description(field)).put("type", "string");
        }
        ObjectNode metadata = properties.putObject("metadata").put("description", description("metadata"));
        // In OpenAPI 3 nothing may stand beside a reference.
        ObjectNode reference = v2 ? metadata : metadata.putArray("allOf").addObject();
        reference.put("$ref", prefix() + META + metadataType);
    }

    private static String description(String field) {
        Schema example = Objects.requireNonNull(Schemas.builtIn().find(EXAMPLE));
        return Objects.requireNonNull(example.properties().get(field)).description();
    }

    private void mark(ObjectNode schema, JsonNode definition, String version, String kindField) {
        JsonNode spec = definition.path("spec");
        schema.putArray("x-kubernetes-group-version-kind")
                .addObject()
                .put("group", Json.text(spec, "group"))
                .put("kind", Json.text(spec.path("names"), kindField))
                .put("version", version);
        JsonNode fields = CustomDefinition.version(definition, version).path("selectableFields");
        if (!fields.isEmpty()) {
            ArrayNode shown = schema.putArray("x-kubernetes-selectable-fields");
            fields.forEach(field -> shown.addObject()
                    .put("fieldPath", Json.text(field, "jsonPath").replaceFirst("^\\.", "")));
        }
    }
}
