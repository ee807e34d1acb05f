package dev.troupe.apicommands.advice;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Prints the patch of a workload as short YAML: blocks lead to the containers, and each changed field takes one line. */
final class PatchYaml {
    private static final String INDENT = "  ";

    private PatchYaml() {}

    static List<String> lines(JsonNode object) {
        List<String> lines = new ArrayList<>();
        for (Map.Entry<String, JsonNode> field : object.properties()) {
            String key = field.getKey() + ':';
            JsonNode value = field.getValue();
            switch (field.getKey()) {
                case "spec", "jobTemplate", "template", "resources" -> {
                    lines.add(key);
                    lines(value).forEach(line -> lines.add(INDENT + line));
                }
                case "initContainers", "containers" -> {
                    lines.add(key);
                    value.forEach(container -> lines.addAll(listItem(container)));
                }
                case "metadata", "requests", "limits" -> lines.add(key + ' ' + flowMap(value));
                case "apiVersion", "kind" -> lines.add(key + ' ' + value.asText());
                default -> lines.add(key + ' ' + value); // JSON is valid YAML.
            }
        }
        return lines;
    }

    private static List<String> listItem(JsonNode object) {
        List<String> item = new ArrayList<>();
        lines(object).forEach(line -> item.add((item.isEmpty() ? "- " : INDENT) + line));
        return item;
    }

    private static String flowMap(JsonNode object) {
        return object.propertyStream()
                .map(field -> field.getKey() + ": " + field.getValue())
                .collect(Collectors.joining(", ", "{", "}"));
    }
}
