package dev.troupe.history.usage;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.troupe.api.Json;
import dev.troupe.apiserver.node.PastUsages;
import dev.troupe.protocol.usage.UsagePoint;
import dev.troupe.protocol.usage.UsageQuery;
import dev.troupe.protocol.usage.UsageReport;
import dev.troupe.protocol.usage.UsageReport.MissingNode;
import dev.troupe.protocol.usage.UsageReport.Point;
import dev.troupe.protocol.usage.UsageReport.Series;
import dev.troupe.protocol.usage.UsageResolution;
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

    /**
     * @param answers may also have other sources and earlier points than the query selects
     * @param visible whether a source belongs into the document
     */
    UsageAnswer(PastUsages.Answers answers, UsageQuery query, Predicate<UsageSource> visible) {
        this.answers = answers;
        this.query = query;
        long firstStep = UsageResolution.floor(query.from(), query.step());
        answers.tables()
                .values()
                .forEach(table -> table.series().forEach((source, points) -> {
                    if (visible.test(source)) {
                        byLabels.computeIfAbsent(new TreeMap<>(labels(source)), _ -> new ArrayList<>())
                                .add(new Part(source.type(), points.tailMap(firstStep)));
                    }
                }));
    }

    private Map<String, String> labels(UsageSource source) {
        String own = query.namespace() + '/';
        return switch (source.type()) {
            case CONTAINER -> Map.of(Series.POD, source.name(), Series.CONTAINER, source.part());
            case CLAIM -> Map.of(Series.CLAIM, source.part());
            case NODE -> Map.of("node", source.name());
            case ROUTE ->
                Map.of(
                        "route",
                        (source.namespace().equals(query.namespace()) ? "" : source.namespace() + '/') + source.name(),
                        "service",
                        source.part().substring(source.part().startsWith(own) ? own.length() : 0));
        };
    }

    /** Writes a {@link UsageReport}. */
    void write(Set<Metric> metrics, OutputStream out) throws IOException {
        JsonGenerator json = Json.mapper().createGenerator(out);
        // Otherwise each series would be a packet of its own.
        json.disable(JsonGenerator.Feature.FLUSH_PASSED_TO_STREAM);
        json.writeStartObject();
        json.writeNumberField("stepSeconds", query.step());
        json.writeArrayFieldStart("series");
        for (Metric metric : metrics) {
            for (Map.Entry<Map<String, String>, List<Part>> series : byLabels.entrySet()) {
                List<Point> points = merge(metric, series.getValue()).entrySet().stream()
                        .map(step -> point(step.getKey(), step.getValue()))
                        .toList();
                if (!points.isEmpty()) {
                    json.writeObject(new Series(metric.text, series.getKey(), points));
                }
            }
        }
        json.writeEndArray();
        json.writeArrayFieldStart("missing");
        for (Map.Entry<String, String> node : answers.missing().entrySet()) {
            json.writeObject(new MissingNode(node.getKey(), node.getValue()));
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

    private static Point point(long time, double value) {
        if (value == Math.rint(value)) {
            return new Point(time, (long) value);
        }
        return new Point(time, Math.rint(value * DIGITS) / DIGITS);
    }
}
