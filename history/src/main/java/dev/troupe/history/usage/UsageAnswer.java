package dev.troupe.history.usage;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.troupe.api.Json;
import dev.troupe.apiserver.node.PastUsages;
import dev.troupe.protocol.usage.UsagePoint;
import dev.troupe.protocol.usage.UsageQuery;
import dev.troupe.protocol.usage.UsageSource;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Merges the tables of the nodes into the document of {@code /troupe/usage}. Holds one series at a time. */
final class UsageAnswer {
    private static final double DIGITS = 1e6;

    private final Map<Map<String, String>, List<Part>> byLabels = new TreeMap<>(Comparator.comparing(Object::toString));
    private final PastUsages.Answers answers;
    private final UsageQuery query;

    private record Part(UsageSource.Type type, Map<Long, UsagePoint> points) {}

    /** @param visible whether the caller may see a source that the query has selected */
    UsageAnswer(PastUsages.Answers answers, UsageQuery query, Predicate<UsageSource> visible) {
        this.answers = answers;
        this.query = query;
        answers.tables()
                .values()
                .forEach(table -> table.series().forEach((source, points) -> {
                    if (visible.test(source)) {
                        byLabels.computeIfAbsent(new TreeMap<>(labels(source)), _ -> new ArrayList<>())
                                .add(new Part(source.type(), points));
                    }
                }));
    }

    private Map<String, String> labels(UsageSource source) {
        String own = query.namespace() + '/';
        return switch (source.type()) {
            case CONTAINER -> Map.of("pod", source.name(), "container", source.part());
            case CLAIM -> Map.of("claim", source.part());
            case NODE -> Map.of("node", source.name());
            case ROUTE ->
                Map.of(
                        "route",
                        (source.namespace().equals(query.namespace()) ? "" : source.namespace() + '/') + source.name(),
                        "service",
                        source.part().substring(source.part().startsWith(own) ? own.length() : 0));
        };
    }

    void write(Set<Metric> metrics, OutputStream out) throws IOException {
        JsonGenerator json = Json.mapper().createGenerator(out);
        json.writeStartObject();
        json.writeNumberField("stepSeconds", query.step());
        json.writeArrayFieldStart("series");
        for (Metric metric : metrics) {
            for (Map.Entry<Map<String, String>, List<Part>> series : byLabels.entrySet()) {
                write(json, metric, series.getKey(), merge(metric, series.getValue()));
            }
        }
        json.writeEndArray();
        json.writeArrayFieldStart("missing");
        for (Map.Entry<String, String> node : answers.missing().entrySet()) {
            json.writeTree(Json.object().put("node", node.getKey()).put("reason", node.getValue()));
        }
        json.writeEndArray();
        json.writeEndObject();
        json.writeRaw('\n');
        json.flush();
    }

    private static Map<Long, Double> merge(Metric metric, List<Part> parts) {
        Map<Long, Double> values = new TreeMap<>();
        parts.stream()
                .filter(part -> metric.isOf(part.type()))
                .forEach(part -> part.points().forEach((time, point) -> {
                    if (!Double.isNaN(metric.of(point))) {
                        values.merge(time, metric.of(point), metric::combine);
                    }
                }));
        return values;
    }

    private static void write(JsonGenerator json, Metric metric, Map<String, String> labels, Map<Long, Double> values)
            throws IOException {
        if (values.isEmpty()) {
            return;
        }
        json.writeStartObject();
        json.writeStringField("metric", metric.text);
        json.writeObjectField("labels", labels);
        json.writeArrayFieldStart("points");
        for (Map.Entry<Long, Double> point : values.entrySet()) {
            double value = point.getValue();
            json.writeStartArray();
            json.writeNumber(point.getKey().longValue());
            if (value == Math.rint(value)) {
                json.writeNumber((long) value);
            } else {
                json.writeNumber(Math.rint(value * DIGITS) / DIGITS);
            }
            json.writeEndArray();
        }
        json.writeEndArray();
        json.writeEndObject();
    }
}
