package dev.troupe.history.usage;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.protocol.history.HistoryJson;
import dev.troupe.protocol.usage.Measure;
import dev.troupe.protocol.usage.UsagePoint;
import dev.troupe.protocol.usage.UsageSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * What one node has measured of one source, as a line of a recording.
 *
 * @param points by their time in seconds since 1970
 */
public record UsageSeries(String node, UsageSource source, Map<Long, UsagePoint> points) {
    private static final List<Measure> MEASURES = List.of(Measure.values());

    /** @param points each has the time, and then the measures that its writer knew, in their order */
    record Line(
            @JsonSetter(nulls = Nulls.FAIL) Source usage,
            @JsonSetter(contentNulls = Nulls.FAIL) List<long[]> points) {}

    /** A {@link UsageSource} and the node that has measured it. */
    record Source(
            String node,
            String type,
            String namespace,
            String object,
            String uid,
            long created,
            String part,
            String owner,
            String workload) {}

    /** @throws IllegalArgumentException if the type of the source is unknown, or the line is damaged */
    public static UsageSeries read(JsonNode json) {
        Line line = HistoryJson.read(json, Line.class);
        Source usage = line.usage();
        UsageSource source = new UsageSource(
                UsageSource.Type.valueOf(usage.type()),
                usage.namespace(),
                usage.object(),
                usage.uid(),
                usage.created(),
                usage.part(),
                usage.owner(),
                usage.workload());
        Map<Long, UsagePoint> points = new TreeMap<>();
        for (long[] written : line.points()) {
            // An older recording lacks the later measures, which are then 0.
            long[] numbers = Arrays.copyOf(written, 1 + MEASURES.size());
            UsagePoint point = new UsagePoint();
            for (int i = 0; i < MEASURES.size(); i++) {
                point.add(MEASURES.get(i), numbers[i + 1]);
            }
            points.put(numbers[0], point);
        }
        return new UsageSeries(usage.node(), source, points);
    }

    Line line() {
        Source usage = new Source(
                node,
                source.type().name(),
                source.namespace(),
                source.object(),
                source.uid(),
                source.created(),
                source.part(),
                source.owner(),
                source.workload());
        List<long[]> all = new ArrayList<>();
        points.forEach((time, point) ->
                all.add(LongStream.concat(LongStream.of(time), MEASURES.stream().mapToLong(point::get))
                        .toArray()));
        return new Line(usage, all);
    }
}
