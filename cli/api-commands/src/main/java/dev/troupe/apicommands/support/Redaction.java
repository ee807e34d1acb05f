package dev.troupe.apicommands.support;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigRenderOptions;
import dev.troupe.api.Json;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Removes the parts of objects, changes and settings in which passwords usually are. */
final class Redaction {
    private static final String REDACTED = "REDACTED";
    private static final List<String> WITH_VALUES = List.of("env", "httpHeaders");
    private static final List<String> FREE_TEXT =
            List.of("command", "args", "volumeAttributes", "options", "mountOptions");
    private static final List<String> OF_A_CHANGE =
            List.of("revision", "at", "user", "verb", "resource", "namespace", "name", "facts");
    private static final Pattern SECRET_SETTING = Pattern.compile("(?i).*(password|secret|token).*");

    private Redaction() {}

    /** Changes the object, and returns it. */
    static JsonNode ofObject(JsonNode node) {
        if (node instanceof ObjectNode object) {
            object.remove("managedFields");
            FREE_TEXT.stream().filter(object::has).forEach(field -> object.put(field, REDACTED));
            for (String list : WITH_VALUES) {
                object.path(list).forEach(item -> replace(item, "value"));
            }
            // Tools keep whole manifests in annotations.
            JsonNode annotations = object.path("annotations");
            annotations.propertyStream().map(Map.Entry::getKey).toList().stream()
                    .filter(name -> !name.startsWith("troupe.dev/"))
                    .forEach(name -> replace(annotations, name));
        }
        node.forEach(Redaction::ofObject);
        return node;
    }

    private static void replace(JsonNode parent, String field) {
        if (parent instanceof ObjectNode object && object.has(field)) {
            object.put(field, REDACTED);
        }
    }

    /** Who did what to which object, without any content. */
    static JsonNode ofChange(JsonNode change) {
        return change instanceof ObjectNode fields ? fields.retain(OF_A_CHANGE) : Json.object();
    }

    /** A line for each setting. URLs lose their users and options. */
    static String ofSettings(Config settings) {
        return settings.entrySet().stream()
                .map(setting -> setting.getKey() + " = "
                        + (SECRET_SETTING.matcher(setting.getKey()).matches()
                                ? REDACTED
                                : setting.getValue()
                                        .render(ConfigRenderOptions.concise())
                                        .replaceAll("//[^\"]*@", "//")
                                        .replaceAll("\\?[^\"]*", "")))
                .sorted()
                .collect(Collectors.joining("\n", "", "\n"));
    }
}
