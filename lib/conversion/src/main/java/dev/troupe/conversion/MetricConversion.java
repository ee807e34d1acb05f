package dev.troupe.conversion;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Converts the metrics of HorizontalPodAutoscalers between {@code autoscaling/v2} and {@code v1}, which name and nest the
 * same fields differently.
 */
final class MetricConversion {
    /** For each type of metric, the paths in v2 and the fields in v1. */
    static final MetricConversion SPECS = new MetricConversion("target", """
            resource name=name target/averageUtilization=targetAverageUtilization target/averageValue=targetAverageValue
            containerResource name=name container=container target/averageUtilization=targetAverageUtilization \
            target/averageValue=targetAverageValue
            pods metric/name=metricName metric/selector=selector target/averageValue=targetAverageValue
            object describedObject=target metric/name=metricName metric/selector=selector target/value=targetValue \
            target/averageValue=averageValue
            external metric/name=metricName metric/selector=metricSelector target/value=targetValue \
            target/averageValue=targetAverageValue
            """);

    static final MetricConversion STATUSES = new MetricConversion("", """
            resource name=name current/averageUtilization=currentAverageUtilization current/averageValue=currentAverageValue
            containerResource name=name container=container current/averageUtilization=currentAverageUtilization \
            current/averageValue=currentAverageValue
            pods metric/name=metricName metric/selector=selector current/averageValue=currentAverageValue
            object describedObject=target metric/name=metricName metric/selector=selector current/value=currentValue \
            current/averageValue=averageValue
            external metric/name=metricName metric/selector=metricSelector current/value=currentValue \
            current/averageValue=currentAverageValue
            """);

    private final String typed;
    private final Map<String, List<Field>> fields = new HashMap<>();

    private record Field(List<String> path, String name) {}

    /** @param typed the object in v2 whose {@code type} v1 lacks; empty for none */
    private MetricConversion(String typed, String table) {
        this.typed = typed;
        for (String line : table.lines().toList()) {
            String[] words = line.split(" +");
            List<Field> converted = new ArrayList<>();
            for (int i = 1; i < words.length; i++) {
                String[] sides = words[i].split("=", 2);
                converted.add(new Field(List.of(sides[0].split("/")), sides[1]));
            }
            fields.put(words[0], converted);
        }
    }

    ArrayNode toServed(Iterable<JsonNode> metrics) {
        return converted(metrics, (field, from, to) -> {
            JsonNode value = from;
            for (String step : field.path()) {
                value = value.path(step);
            }
            if (!value.isMissingNode()) {
                to.set(field.name(), value);
            }
        });
    }

    ArrayNode toStored(Iterable<JsonNode> metrics) {
        ArrayNode stored = converted(metrics, (field, from, to) -> {
            JsonNode value = from.path(field.name());
            if (!value.isMissingNode() && !value.isNull()) {
                ObjectNode parent = to;
                for (String step : field.path().subList(0, field.path().size() - 1)) {
                    parent = Json.child(parent, step);
                }
                parent.set(field.path().getLast(), value);
            }
        });
        if (!typed.isEmpty()) {
            stored.forEach(metric -> metric.forEach(source -> {
                if (source.path(typed) instanceof ObjectNode target) {
                    target.put("type", type(target));
                }
            }));
        }
        return stored;
    }

    private static String type(JsonNode target) {
        if (target.has("averageUtilization")) {
            return "Utilization";
        }
        return target.has("averageValue") ? "AverageValue" : "Value";
    }

    private interface Copy {
        void copy(Field field, JsonNode from, ObjectNode to);
    }

    private ArrayNode converted(Iterable<JsonNode> metrics, Copy copy) {
        ArrayNode all = Json.array();
        for (JsonNode metric : metrics) {
            ObjectNode next = all.addObject().put("type", Json.text(metric, "type"));
            fields.forEach((source, paths) -> {
                if (metric.path(source).isObject()) {
                    ObjectNode to = next.putObject(source);
                    paths.forEach(field -> copy.copy(field, metric.path(source), to));
                }
            });
        }
        return all;
    }
}
