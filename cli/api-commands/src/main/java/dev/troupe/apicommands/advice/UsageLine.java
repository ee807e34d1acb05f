package dev.troupe.apicommands.advice;

import dev.troupe.protocol.usage.UsageReport;
import dev.troupe.protocol.usage.UsageReport.Series;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongPredicate;

/**
 * One series of {@code /troupe/usage} about a container or a claim.
 *
 * @param points the values by the start of their step, in Unix seconds
 */
record UsageLine(String metric, String pod, Map<Long, Double> points) {
    /** The series of one container in an answer. */
    static List<UsageLine> of(UsageReport usage, String container) {
        return labelled(usage, Series.CONTAINER, container);
    }

    /** The series of one claim in an answer. */
    static List<UsageLine> ofClaim(UsageReport usage, String claim) {
        return labelled(usage, Series.CLAIM, claim);
    }

    private static List<UsageLine> labelled(UsageReport usage, String label, String name) {
        List<UsageLine> lines = new ArrayList<>();
        for (Series series : usage.series()) {
            if (name.equals(series.labels().get(label))) {
                Map<Long, Double> points = new HashMap<>();
                series.points()
                        .forEach(point -> points.put(point.time(), point.value().doubleValue()));
                lines.add(new UsageLine(series.metric(), series.labels().getOrDefault(Series.POD, ""), points));
            }
        }
        return lines;
    }

    UsageLine only(LongPredicate times) {
        Map<Long, Double> kept = new HashMap<>(points);
        kept.keySet().removeIf(time -> !times.test(time));
        return new UsageLine(metric, pod, kept);
    }
}
