package dev.troupe.customresource;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.FieldError;
import dev.troupe.api.Json;
import dev.troupe.api.codec.YamlDocuments;
import dev.troupe.customresource.definition.Definitions;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Definitions and objects for tests, written as YAML. */
public final class Samples {
    private Samples() {}

    public static ObjectNode object(String yaml) {
        // Numbers as Jackson reads them from a request.
        JsonNode tree =
                YamlDocuments.read(yaml.getBytes(StandardCharsets.UTF_8)).getFirst();
        return (ObjectNode) Json.read(Json.write(tree));
    }

    /** A version whose objects have this schema. */
    public static CustomVersion version(String schema) {
        ObjectNode definition = Json.object().put("name", "v1").put("served", true);
        definition.putObject("schema").set("openAPIV3Schema", object(schema));
        return new CustomVersion(definition);
    }

    /** A valid definition with defaults, whose only version has this schema. */
    public static ObjectNode definition(String schema) {
        ObjectNode definition = object("""
                metadata: {name: widgets.example.com}
                spec:
                  group: example.com
                  scope: Namespaced
                  names: {plural: widgets, kind: Widget}
                  versions:
                  - {name: v1, served: true, storage: true}
                """);
        ((ObjectNode) definition.at("/spec/versions/0")).putObject("schema").set("openAPIV3Schema", object(schema));
        Definitions.addDefaults(definition);
        return definition;
    }

    /** The errors with paths below a place. */
    public static List<FieldError> withoutPrefix(List<FieldError> errors, String prefix) {
        return errors.stream()
                .map(error ->
                        new FieldError(error.type(), error.field().replace(prefix, ""), error.value(), error.detail()))
                .toList();
    }

    public static List<String> messages(List<FieldError> errors) {
        return errors.stream().map(FieldError::message).toList();
    }
}
